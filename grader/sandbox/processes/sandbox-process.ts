/**
 * The parent's handle on one sandbox process. It sends one request at a time, watches the cost from outside, and kills
 * the process at a limit. Any misbehaviour comes back as a value.
 */
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { bundleChild } from '../bundle.ts';
import { asLine, type ChildReply, type ChildRequest, type Room } from '../child-protocol.ts';
import { chooseStep } from '../confine/choose-step.ts';
import { sandboxCode } from '../confine/code-paths.ts';
import { keepLastWords } from '../confine/last-words.ts';
import { startConfined, type Confined } from '../confine/start-confined.ts';
import { endsWithParent } from '../confine/steps.ts';
import { type Limits, stackKib } from '../limits.ts';
import type { Exhausted, Outcome } from '../outcome.ts';
import { cutShort, type Settled } from './cut-short.ts';
import { diedOfMemory } from './died-of-memory.ts';
import { readUsage } from './process-usage.ts';
import { nextRoom, overBudget, residentRoomMib } from './records-room.ts';
import { within, type Excess, type GetsOn } from './watch-process.ts';

export type Exchange =
  /**
   * `swollen`: the process holds much more memory than before. The next submission's limit would then count from too
   * high a baseline. It is also set if the job was cut short, which ends the process.
   * `recordsMib`: the size of the judge's records, if the job had room for them.
   */
  | {
      kind: 'replied';
      reply: Exclude<ChildReply, { kind: 'progress' | 'pulse' | 'finished' | 'records' | 'turn' | 'settled' }>;
      swollen?: true;
      recordsMib?: number;
    }
  /** `finished`: how many schedules are known to have finished, if any are. */
  | (Excess & { finished?: number })
  /** The job must be judged again, with this room for its records. */
  | { kind: 'needs-room'; room: Room }
  /** It exceeded a limit within a call of a folder kata's suite. Only a request with `tellsTurns` can end so. */
  | { kind: 'suite-exhausted'; resource: Exhausted['resource'] }
  /** The process ended for an unknown reason; `note` is for the log. */
  | { kind: 'died'; note: string };

/** Receives the number of schedules explored so far, and the total. */
export type OnProgress = (schedules: number, of: number) => void;

export interface SandboxProcess {
  /** Sends one request and waits for the result. The process may be used again only after `replied`. */
  exchange(request: ChildRequest, limits: Limits, onProgress?: OnProgress): Promise<Exchange>;
  pid: number;
  /** Ends it at once. Resolves when it is gone. */
  kill(): Promise<void>;
}

/** More MiB than a new warm isolate takes, nursery included. */
const swellingMibMax = 96;
/** A process keeps a hosted program's image and machine code, which the next such job then need not make again. */
const hostingMib = 64;

/** Starts a process. Rejects if that fails. */
export async function openSandboxProcess(): Promise<SandboxProcess> {
  const confined = await startChild();
  const { child } = confined;
  const gone = confined.ended.then(({ code, signal }) => signal ?? `exit ${code}`);
  const pid = await confined.pid;
  const complaints = keepLastWords(child.stderr);
  const replies = createInterface({ input: child.stdout, crlfDelay: Infinity });
  // If each exchange waited on `gone`, that would keep all their programs in memory for the life of the process.
  const waiting = new Set<(how: string) => void>();
  let goneBy: string | undefined;
  void gone.then((how) => {
    goneBy = how;
    for (const onGone of waiting) onGone(how);
  });

  const exchange: SandboxProcess['exchange'] = async (request, limits, onProgress) => {
    const end = Promise.withResolvers<Exchange>();
    let getsOn: GetsOn = () => undefined;
    let isSuitesTurn = false;
    let settled: Settled | undefined;
    const hasRoom = 'room' in request;
    let recordsMib = 0;
    let finished = 0;
    const noteRecords = (mib: number): void => {
      recordsMib = mib;
      if (hasRoom && mib >= limits.recordsMib) end.resolve(overBudget(limits));
    };
    const onLine = (line: string) => {
      const reply = parseReply(line);
      if (!reply)
        end.resolve({ kind: 'died', note: `The sandbox process wrote an invalid reply: ${line.slice(0, 200)}` });
      else if (reply.kind === 'pulse') getsOn(reply);
      else if (reply.kind === 'finished') finished = reply.schedules;
      else if (reply.kind === 'records') noteRecords(reply.mib);
      else if (reply.kind === 'turn') isSuitesTurn = reply.isSuites;
      else if (reply.kind === 'settled') settled = { ...settled, ...reply };
      else if (reply.kind === 'progress') {
        getsOn({ executions: reply.schedules });
        onProgress?.(reply.schedules, reply.of);
      } else end.resolve({ kind: 'replied', reply, ...(hasRoom && { recordsMib }) });
    };
    replies.on('line', onLine);
    const onGone = (how: string): void => end.resolve(deathOf(how, complaints(), limits));
    if (goneBy === undefined) waiting.add(onGone);
    else onGone(goneBy);
    const before = await readUsage(pid);
    const exchanged = await within(pid, { ...limits, roomMib: hasRoom ? residentRoomMib(limits) : 0 }, (gotOn) => {
      getsOn = gotOn;
      child.stdin.write(asLine(request));
      return end.promise;
    });
    replies.off('line', onLine);
    waiting.delete(onGone);
    const ended = outcomeOf(exchanged);
    const room = ended && request.kind === 'judge' && nextRoom(request, ended, recordsMib);
    if (room) {
      confined.kill();
      return { kind: 'needs-room', room };
    }
    const kept = settled && ended && cutShort(settled, ended);
    if (kept) {
      confined.kill();
      return { kind: 'replied', reply: { kind: 'judged', outcome: kept }, swollen: true };
    }
    if (exchanged.kind !== 'replied') {
      confined.kill();
      if (exchanged.kind !== 'exhausted') return exchanged;
      if (isSuitesTurn) return { kind: 'suite-exhausted', resource: exchanged.resource };
      return finished > 0 ? { ...exchanged, finished } : exchanged;
    }
    const after = await readUsage(pid);
    const hosts = 'program' in request && request.program.kind !== 'module';
    return before && after && after.residentMib - before.residentMib > swellingMibMax + (hosts ? hostingMib : 0)
      ? { ...exchanged, swollen: true }
      : exchanged;
  };

  const kill = async () => {
    confined.kill();
    await gone;
  };
  return { exchange, pid, kill };
}

function outcomeOf(exchanged: Exchange): Outcome | undefined {
  if (exchanged.kind === 'exhausted') return exchanged;
  return exchanged.kind === 'replied' && exchanged.reply.kind === 'judged' ? exchanged.reply.outcome : undefined;
}

function deathOf(how: string, complaints: string, limits: Limits): Exchange {
  if (diedOfMemory(how, complaints)) return { kind: 'exhausted', resource: 'memory', limit: limits.memoryMib };
  return { kind: 'died', note: `${how}: ${complaints}` };
}

function parseReply(line: string): ChildReply | undefined {
  try {
    return JSON.parse(line) as ChildReply;
  } catch {
    return undefined;
  }
}

const childFile = fileURLToPath(new URL('../child/child.ts', import.meta.url));
const startFile = fileURLToPath(new URL('../child/start.cjs', import.meta.url));

/**
 * A verdict is over in less than a second, and V8's defaults suit programs that run for much longer. A startup snapshot
 * would not help: it holds no optimised code, and V8 cannot restore a frozen global object.
 */
const v8Flags = [
  // The optimising compiler inlines up to 920 bytes of callees into each function, and a verdict ends before that pays
  // off. A third of that budget saves a tenth of a verdict's CPU time (5 % to 20 %, at a thousand schedules).
  '--max-inlined-bytecode-size-cumulative=300',
  // At the default of 3,000 it also optimises code that has nearly finished its work: 5 % to 10 % of a verdict.
  '--invocation-count-for-turbofan=20000',
  // Copies of a loop's body take longer to compile than they save: 2 % to 3 % of a verdict.
  '--no-maglev-loop-peeling',
  '--no-turbo-loop-peeling',
  '--no-turboshaft-loop-unrolling',
  // Helper threads find no free core in a rush, and meanwhile the verdict runs slow code. Doing their work in line saves
  // up to a tenth of a JavaScript verdict in a fresh isolate.
  '--no-concurrent-recompilation',
  '--no-concurrent-sparkplug',
  '--single-threaded-gc',
  // Each Go program is compiled anew, and only its hottest functions repay a quick optimisation: 5 % of its verdict.
  '--wasm-tiering-budget=300000000',
  '--no-wasm-inlining',
  '--no-wasm-loop-peeling',
  '--no-wasm-loop-unrolling',
];

/** Starts child/child.ts behind the walls that the system and Node provide. Its environment has only the time zone. */
async function startChild(): Promise<Confined> {
  const [{ step }, code] = await Promise.all([chooseStep(), bundleChild(childFile)]);
  const reads = sandboxCode();
  const flags = [
    '--no-node-snapshot',
    '--no-warnings',
    ...v8Flags,
    // child/v8-flags.ts changes this for a moment, and cannot ask V8 what it was.
    `--stack-size=${stackKib}`,
    '--permission',
    '--allow-addons',
    // A new thread could load native code again, so threads are allowed only if one has to watch the parent.
    ...(endsWithParent(step) ? [] : ['--allow-worker']),
    ...reads.map((path) => `--allow-fs-read=${path}`),
  ];
  const command = [process.execPath, ...flags, startFile, childFile, String(code.length)] as const;
  const confined = startConfined(step, { command, env: { TZ: 'UTC' }, reads });
  // Writing to a dead process fails. Its close event says more than the broken pipe does.
  confined.child.stdin.on('error', () => undefined).write(code);
  return confined;
}
