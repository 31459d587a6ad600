/** Rules for a single trace from `simulate`, other than the clock rules. */
import { counted } from '../../../../contract/text/counted.ts';
import { at, Citation, finding } from '../../../../grader/check/finding.ts';
import { sameVector } from '../../../../grader/check/vector-order.ts';
import { invariant, type Invariant } from '../../../../grader/kit/invariant.ts';
import type { Clocked } from './clocked.ts';
import { type Line, type ReadTrace, sendsOf } from './simulated.ts';

export interface Simulated {
  /** The guest function that was called. */
  simulate: unknown;
  processes: number;
  ticks: number;
  trace: ReadTrace;
  /** The number of processes in the call made in between, or null if there was none. */
  between: number | null;
  /** The same call once more, on the same module, with the same sequence. */
  again: ReadTrace;
  /** Null if the trace's messages contradict each other, or the trace is partly unreadable. */
  books: Clocked | null;
}

/** Applies a clock rule to a simulated trace, provided that its messages are consistent. */
export const ofTrace = (rule: Invariant<Clocked>): Invariant<Simulated> => ({
  ...rule,
  reached: ({ books }) => books !== null && (rule.reached?.(books) ?? true),
  check: ({ books }) => (books ? rule.check(books) : null),
});

const hasReceive = ({ trace }: Simulated): boolean => trace.lines.some(({ kind }) => kind === 'receive');

/** Cites the end of a trace that is too short to cite a particular event. */
const lastOf = ({ trace }: Simulated) => new Citation(Math.max(0, trace.lines.length - 1), 'when it ends');

export const traceWellFormed = invariant<Simulated>({
  id: 'trace-well-formed',
  title: 'The trace matches the contract',
  explanation: 'Every event has a process, a kind and a stamp. Only sends and receives have a message number.',
  source: 'the contract: TraceEvent',
  reached: ({ trace }) => trace.lines.length > 0,
  check: ({ trace, processes }) =>
    trace.malformed === null
      ? null
      : finding`In the trace of simulate() with processes = ${processes}, the event ${at(trace.lines.length)} cannot be read: ${trace.malformed}.`,
});

export const oneEventPerTick = invariant<Simulated>({
  id: 'one-event-per-tick',
  title: 'Every tick yields exactly one event',
  explanation: 'If the chosen action is impossible, the process does something else. No tick is skipped.',
  source: 'the contract: “the trace has `ticks` events”',
  reached: ({ trace, ticks }) => trace.length !== null && ticks > 0,
  check(run) {
    const { trace, ticks } = run;
    if (trace.length === null || trace.length === ticks) return null;
    return finding`simulate() was asked for ${counted(ticks, 'tick')}, but its trace has ${counted(trace.length, 'event')} ${lastOf(run)}: every tick must yield exactly one.`;
  },
});

export const messageNumbersAreUnique = invariant<Simulated>({
  id: 'message-numbers-are-unique',
  title: 'A message number belongs to one message',
  explanation: 'Only a send and its receive share a number.',
  source: 'the contract: TraceEvent.message',
  reached: ({ trace }) => trace.lines.filter(({ kind }) => kind === 'send').length > 1,
  check: ({ trace: { lines } }) => {
    const first = firstByNumber(lines, 'send');
    const second = lines.findIndex(({ kind, message }, index) => kind === 'send' && first.get(message!) !== index);
    if (second < 0) return null;
    const { message } = lines[second]!;
    return finding`Message ${message!} was sent ${at(first.get(message!)!)}, and another one with the same number ${at(second)}.`;
  },
});

export const receiveFollowsSend = invariant<Simulated>({
  id: 'receive-follows-send',
  title: 'Nothing is received before it was sent',
  explanation: 'A receive needs a send of the same message earlier in the trace.',
  source: 'Lamport 1978: sending is before receiving',
  reached: hasReceive,
  check: ({ trace: { lines } }) => {
    const sends = sendsOf(lines);
    const tick = lines.findIndex(({ kind }, index) => kind === 'receive' && sends[index] === undefined);
    if (tick < 0) return null;
    const { process, message } = lines[tick]!;
    return finding`Process ${process} received message ${message!} ${at(tick)}, before any process had sent it.`;
  },
});

export const deliveredOnce = invariant<Simulated>({
  id: 'delivered-once',
  title: 'A message is received at most once',
  explanation: 'Receiving a message removes it from the queue.',
  source: 'the contract: a message number is shared by a send and its receive and by no other event',
  reached: hasReceive,
  check: ({ trace: { lines } }) => {
    const first = firstByNumber(lines, 'receive');
    const second = lines.findIndex(({ kind, message }, index) => kind === 'receive' && first.get(message!) !== index);
    if (second < 0) return null;
    const { process, message } = lines[second]!;
    return finding`Message ${message!} was received ${at(first.get(message!)!)}, and again by process ${process} ${at(second)}.`;
  },
});

export const neverToItsSender = invariant<Simulated>({
  id: 'never-to-its-sender',
  title: 'No process sends to itself',
  explanation: 'A message is always sent and delivered to another process.',
  source: 'the contract: “sends to a random other process”',
  reached: hasReceive,
  check: ({ trace: { lines }, processes }) => {
    const alone = processes === 1 ? lines.findIndex(({ kind }) => kind === 'send') : -1;
    if (alone >= 0)
      return finding`Process 0, the only process, sent message ${lines[alone]!.message!} ${at(alone)}: a message must go to another process.`;
    const sends = sendsOf(lines);
    const tick = lines.findIndex(({ process }, index) => lines[sends[index] ?? -1]?.process === process);
    if (tick < 0) return null;
    const { process, message } = lines[tick]!;
    return finding`Process ${process} sent message ${message!} ${at(sends[tick]!)} and received it itself ${at(tick)}: a message must go to another process.`;
  },
});

export const sameSequenceSameTrace = invariant<Simulated>({
  id: 'same-sequence-same-trace',
  title: 'The same random sequence gives the same trace',
  explanation: 'All randomness comes from `random()`, and nothing is left over from an earlier call.',
  source: 'the contract: “the same sequence gives the same trace”',
  reached: ({ trace }) => trace.malformed === null && trace.lines.length > 0,
  check({ trace, between, again }) {
    if (trace.malformed !== null) return null;
    const calls = `simulate() was called twice on the same module with the same sequence of random numbers${between === null ? '' : `, and in between with processes = ${between}`}`;
    if (again.malformed !== null)
      return finding`${calls}. The module keeps state from an earlier call: the first trace was valid, but in the second, the event ${at(Math.min(again.lines.length, Math.max(0, trace.lines.length - 1)))} cannot be read: ${again.malformed}.`;
    const differs = trace.lines.findIndex((line, index) => !sameLine(line, again.lines[index]));
    if (differs >= 0)
      return finding`${calls}, but the two traces differ ${at(differs)}: ${differenceText(trace.lines[differs]!, again.lines[differs])}.${leftOver(between)}`;
    if (trace.length === again.length) return null;
    const end = new Citation(Math.max(0, trace.lines.length - 1), 'in length');
    return finding`${calls}, but the two traces differ ${end}.`;
  },
});

/**
 * Hints at leftover state only after a call in between. Otherwise randomness from outside `random()` would look the
 * same.
 */
const leftOver = (between: number | null): string =>
  between === null ? '' : ' The module may be keeping state from an earlier call.';

const sameLine = (a: Line, b: Line | undefined): boolean =>
  b !== undefined &&
  a.process === b.process &&
  a.kind === b.kind &&
  a.message === b.message &&
  a.lamport === b.lamport &&
  sameVector(a.vector, b.vector);

function differenceText(a: Line, b: Line | undefined): string {
  if (!b) return 'the second has no such event';
  if (a.process !== b.process || a.kind !== b.kind)
    return `a ${a.kind} event on process ${a.process}, then a ${b.kind} event on process ${b.process}`;
  if (a.message !== b.message) return `message ${a.message ?? 'none'}, then message ${b.message ?? 'none'}`;
  return 'the same event, with different stamps';
}

/** The index of the first line of this kind with each message number. */
function firstByNumber(lines: readonly Line[], kind: 'send' | 'receive'): Map<number, number> {
  const first = new Map<number, number>();
  lines.forEach((line, index) => {
    if (line.kind === kind && !first.has(line.message!)) first.set(line.message!, index);
  });
  return first;
}
