/** Calls `simulate`, reads its trace, and links the trace's events. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { Malformed, readCount, readCounts, readList, readParts } from '#grader/kit/world/reading.ts';
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import { randomOf } from '#grader/sim/random.ts';
import { drawHappening, plain } from './drawing.ts';
import { isKind, type Kind } from './kinds.ts';
import type { Stamp } from './stamp.ts';

/** One line of the learner's trace, as reported. */
export interface Line extends Stamp {
  process: number;
  kind: Kind;
  message?: number;
}

export interface ReadTrace {
  lines: readonly Line[];
  /** The array's length, which exceeds that of `lines` if reading stopped early. Null if the result is not an array. */
  length: number | null;
  /** Describes the entry that does not fit the contract. Its index is `lines.length`. */
  malformed: string | null;
}

/** How many surplus entries are still read, so that the message can give the count. */
const slack = 1000;

/** Reads a trace of `ticks` events. Throws only `Crash`. */
function readTrace(subject: Subject, value: unknown, processes: number, ticks: number): ReadTrace {
  const lines: Line[] = [];
  let length: number | null = null;
  try {
    const entries = readList(subject, 'the trace', value, ticks + slack);
    length = entries.length;
    for (const entry of entries.slice(0, ticks)) lines.push(readLine(subject, entry, processes));
    return { lines, length, malformed: null };
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    return { lines, length, malformed: error.message };
  }
}

function readLine(subject: Subject, entry: unknown, processes: number): Line {
  const parts = readParts(subject, 'it', entry, ['process', 'kind', 'message', 'lamport', 'vector']);
  const process = readCount('`process`', parts.process);
  if (process >= processes) throw new Malformed(`\`process\` is ${process}, and the last process is ${processes - 1}`);
  const { kind } = parts;
  if (!isKind(kind)) throw new Malformed("`kind` must be 'local', 'send' or 'receive'");
  if (kind === 'local' && parts.message !== undefined) throw new Malformed('a local event has a `message`');
  const message = kind === 'local' ? undefined : readCount('`message`', parts.message);
  const lamport = readCount('`lamport`', parts.lamport);
  const vector = readCounts(subject, '`vector`', parts.vector, processes);
  // Two literals: a spread in the middle of one takes the engine's slow path.
  return message === undefined ? { process, kind, lamport, vector } : { process, kind, message, lamport, vector };
}

/** For each line, the index of its send if it is a receive that has one, and otherwise undefined. */
export function sendsOf(lines: readonly Line[]): (number | undefined)[] {
  const sent = new Map<number, number>();
  return lines.map(({ kind, message }, index) => {
    if (kind === 'receive') return sent.get(message!);
    if (kind === 'send' && !sent.has(message!)) sent.set(message!, index);
    return undefined;
  });
}

/** Draws the learner's trace, valid or not. A message is drawn only if both its ends are in the trace. */
export function drawLines(processes: number, lines: readonly Line[]): Trace {
  const sends = sendsOf(lines);
  const events = lines.map((line, index): TraceEvent => {
    const { process, kind, message } = line;
    const sentAt = sends[index];
    const receive = kind === 'send' ? sends.indexOf(index) : -1;
    const peer = sentAt === undefined ? lines[receive]?.process : lines[sentAt]!.process;
    const state = { ...plain(line), ...(peer === undefined && message !== undefined ? { message } : {}) };
    return {
      ...drawHappening({ process, kind, message, peer }, index, sentAt === undefined ? line : lines[sentAt]!),
      state,
    };
  });
  return { nodes: processes, events };
}

/** An ordinary sequence for `random()`. */
export function uniform(seed: number): () => number {
  const random = randomOf(seed);
  return () => random.fraction();
}

export interface Draws {
  random: () => number;
  /** Marks later calls as too late: `assertUnused` then throws. */
  close(): void;
  /** Throws `Crash` if `random` was called after `close`. */
  assertUnused(): void;
}

/**
 * The `random` that the learner gets. It records misuse instead of throwing, because the program calls it and must not
 * see our errors.
 */
export function drawsFrom(fraction: (call: number) => number): Draws {
  let calls = 0;
  let open = true;
  let late = false;
  return {
    random() {
      if (!open) late = true;
      return fraction(calls++);
    },
    close: () => void (open = false),
    assertUnused() {
      if (late) throw new Crash('random() was called after simulate() had returned');
    },
  };
}

/** Calls `simulate` once on this module instance, and reads its result. */
export function callSimulate(
  subject: Subject,
  simulate: unknown,
  options: { processes: number; ticks: number; fraction: (call: number) => number },
): ReadTrace {
  const { processes, ticks } = options;
  const draws = drawsFrom(options.fraction);
  const handed = subject.handOver({ processes, ticks, random: draws.random });
  const answer = subject.call('simulate()', () => (simulate as (options: object) => unknown)(handed));
  draws.close();
  const trace = readTrace(subject, answer, processes, ticks);
  draws.assertUnused();
  return trace;
}

/** Loads a fresh module instance and returns one of its functions. */
export function loadFunction(subject: Subject, name: string): unknown {
  const value = readParts(subject, 'the module', subject.load(), [name])[name];
  if (typeof value !== 'function') throw new Crash(`${name} is not a function`);
  return value;
}
