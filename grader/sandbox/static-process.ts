/** One process that runs a kata's static checks, and what it may use for one submission. */
import { fork } from 'node:child_process';
import type { Socket } from 'node:net';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { StaticFinding, StaticRule, Submitted } from '../contract/static-checks.ts';
import { diedOfMemory } from './died-of-memory.ts';
import type { Attempt, HelperProcess } from './helper.ts';
import { createInbox } from './inbox.ts';
import { keepLastWords } from './last-words.ts';
import { within, type Allowance } from './watch-process.ts';

/** What the process says. */
export type StaticMessage =
  | { kind: 'ready'; invariants: StaticRule[] }
  /** `spent`: it is to be asked nothing more. */
  | { kind: 'checked'; findings: StaticFinding[]; spent: boolean }
  | { kind: 'broken'; note: string };

/** A hundred times the processor time that a submission takes. */
export const staticAllowance: Allowance = { cpuMs: 10_000, idleMs: 30_000, memoryMib: 1_024 };
/** MiB of V8's heap: what a text fills first. */
const heapMib = 256;
const childFile = fileURLToPath(new URL('./static-child.ts', import.meta.url));

export interface StaticProcess extends HelperProcess<Submitted, StaticFinding[]> {
  /** Resolves to the invariants. */
  ready: Promise<readonly StaticRule[]>;
  pid(): number;
}

/** `file` is the absolute path of a module that default-exports `StaticChecks`. */
export function openStaticProcess(file: string, allowance = staticAllowance): StaticProcess {
  const child = fork(childFile, [pathToFileURL(file).href], {
    env: { TZ: 'UTC' } as unknown as NodeJS.ProcessEnv,
    execArgv: ['--no-warnings', `--max-old-space-size=${heapMib}`],
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  const lastWords = keepLastWords(child.stderr!);
  const inbox = createInbox<StaticMessage | { kind: 'ended'; how: string }>();
  child.on('message', (message) => inbox.put(message as StaticMessage));
  child.on('error', (error) => inbox.close({ kind: 'ended', how: String(error.stack) }));
  const gone = new Promise<void>((resolve) => {
    child.once('close', (code, signal) => {
      inbox.close({ kind: 'ended', how: signal ?? `exit ${code}` });
      resolve();
    });
  });

  const ready = async () => {
    const message = await inbox.next();
    if (message.kind !== 'ready')
      throw new Error(`The static checks did not load: ${JSON.stringify(message)} ${lastWords()}`);
    // While nothing is asked, the process keeps nobody waiting.
    for (const handle of [child, child.channel, child.stderr as Socket]) handle?.unref();
    return message.invariants;
  };
  const attempt = async (submitted: Submitted): Promise<Attempt<StaticFinding[]>> => {
    const reached = await within(child.pid!, allowance, () => {
      child.send(submitted, () => undefined);
      return inbox.next();
    });
    switch (reached.kind) {
      case 'checked':
        return { kind: 'answered', answer: reached.findings, spent: reached.spent };
      case 'exhausted':
        return reached;
      case 'ended':
        // V8 says so where its heap is full; a signal without a word comes from outside.
        return diedOfMemory(reached.how, lastWords())
          ? { kind: 'exhausted', resource: 'memory', limit: heapMib }
          : { kind: 'lost', note: `the static checks ended with ${reached.how}: ${lastWords()}` };
      default:
        return {
          kind: 'lost',
          note: 'note' in reached ? reached.note : 'the static checks sent an unexpected ready message',
        };
    }
  };
  const kill = async () => {
    for (const handle of [child, child.stderr as Socket]) handle.ref();
    child.kill('SIGKILL');
    await gone;
  };
  return { ready: ready(), attempt, gone, kill, pid: () => child.pid! };
}
