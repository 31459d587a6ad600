/** One esbuild service process, used only for submissions, and its limits per source. */
import { Worker } from 'node:worker_threads';
import { chooseStep } from '../confine/choose-step.ts';
import { ownParser } from '../confine/code-paths.ts';
import type { Attempt, HelperProcess } from '../processes/helper.ts';
import { createInbox } from '../processes/inbox.ts';
import { readUsage } from '../processes/process-usage.ts';
import { within, type Allowance } from '../processes/watch-process.ts';
import type { Parsed, ParserText, ThreadMessage } from './parser-thread.ts';

/** An ordinary source of 64 kB takes about 20 ms and 25 MiB. */
export const parserAllowance: Allowance = { cpuMs: 1_000, idleMs: 30_000, memoryMib: 256 };
/** Above this many MiB a service is replaced: it keeps the memory that a source took, leaving less for the next. */
const spentMib = 128;

/**
 * The service inherits none of our environment. With one thread, a source takes at most one core, and no more CPU time
 * on a machine with many.
 */
const environment = { TZ: 'UTC', GOMAXPROCS: '1' };

export interface ParserProcess extends HelperProcess<ParserText, Parsed> {
  /** The id of esbuild's service, once it is ready. */
  pid(): number;
}

export function openParserProcess(allowance = parserAllowance): ParserProcess {
  // The thread runs only our own code, and starts in a third of the time if Node may reuse its compiled form.
  const { NODE_COMPILE_CACHE } = process.env;
  const compiled = NODE_COMPILE_CACHE ? { NODE_COMPILE_CACHE } : {};
  // esbuild passes a large source in a temporary file, which the service could not see. If it cannot write one, it uses
  // the pipe.
  const env = { TMPDIR: '/dev/null', ...ownParser(), ...compiled } as unknown as NodeJS.ProcessEnv;
  const thread = new Worker(new URL('./parser-thread.ts', import.meta.url), { env, execArgv: [] });
  void chooseStep().then(({ step }) => thread.postMessage({ step, environment }));
  const inbox = createInbox<Exclude<ThreadMessage, { kind: 'started' }>>();
  let servicePid: number | undefined;
  const ended = (note: string) => inbox.close({ kind: 'ended', code: null, signal: null, note });
  thread.on('message', (message: ThreadMessage) => {
    if (message.kind === 'started') return void (servicePid = message.pid);
    if (message.kind !== 'ended') return inbox.put(message);
    servicePid = undefined;
    inbox.close(message);
  });
  thread.on('error', (error) => ended(String(error.stack)));
  const gone = new Promise<void>((resolve) => {
    thread.once('exit', () => {
      ended('its thread exited');
      resolve();
    });
  });

  const ready = async () => {
    const message = await inbox.next();
    if (message.kind !== 'ready') throw new Error(`The parser did not start: ${JSON.stringify(message)}`);
    // An idle thread must not keep our process alive.
    thread.unref();
  };
  const attempt = async (text: ParserText): Promise<Attempt<Parsed>> => {
    const pid = servicePid;
    if (pid === undefined) return { kind: 'lost', note: 'the parser exited before it got the request' };
    const reached = await within(pid, allowance, () => {
      thread.postMessage(text);
      return inbox.next();
    });
    if (reached.kind === 'exhausted') return reached;
    if (reached.kind === 'stalled') return { kind: 'lost', note: `the parser stalled: ${reached.note}` };
    if (reached.kind === 'ended') return deathOf(reached, allowance);
    if (reached.kind !== 'answered') return { kind: 'lost', note: 'the parser sent an unexpected ready message' };
    const held = await readUsage(pid);
    return { ...reached, spent: held === undefined || held.residentMib > spentMib };
  };
  const kill = async () => {
    thread.ref();
    // The thread exits after it has seen the service exit. Terminating it earlier would leave a zombie.
    if (servicePid === undefined || !killed(servicePid)) await thread.terminate();
    await gone;
  };
  return { ready: ready(), attempt, gone, kill, pid: () => servicePid! };
}

/** Whether there was a process to kill. */
function killed(pid: number): boolean {
  try {
    return process.kill(pid, 'SIGKILL');
  } catch {
    return false;
  }
}

/** esbuild ends with an exit code when a source nests deeper than its stack reaches; a signal comes from outside. */
const deathOf = (
  { code, signal, note }: Extract<ThreadMessage, { kind: 'ended' }>,
  { memoryMib }: Allowance,
): Attempt<Parsed> =>
  code
    ? { kind: 'exhausted', resource: 'memory', limit: memoryMib }
    : { kind: 'lost', note: `the parser exited with ${signal ?? code}: ${note}` };
