/** Rules for a single trace from `simulate`, other than the clock rules. */
import { counted } from '#contract/text/counted.ts';
import { at, Citation, finding } from '#grader/check/finding.ts';
import { defineRule, type Rule } from '#grader/kit/scenario/rule.ts';
import { sendsOf, type Line, type ReadTrace } from '../../world/simulated.ts';
import type { Clocked } from '../books/clocked.ts';
import type { Difference } from '../books/repeated.ts';
import { framed } from './framed.ts';

export interface Simulated {
  /** The program's function that was called. */
  simulate: unknown;
  processes: number;
  ticks: number;
  trace: ReadTrace;
  /** Null if a second call with the same sequence gave the same trace. */
  difference: Difference | null;
  /** Null if the trace's messages contradict each other, or the trace is partly unreadable. */
  books: Clocked | null;
}

/** Applies a clock rule to a simulated trace, provided that its messages are consistent. */
export const ofTrace = (rule: Rule<Clocked>, advice = ''): Rule<Simulated> => ({
  ...rule,
  reached: ({ books }) => books !== null && (rule.reached?.(books) ?? true),
  check({ books }) {
    const found = books && framed('The trace from simulate() has a wrong stamp. ', rule.check(books), advice);
    // The stamp may come from `Process`, so no function is blamed.
    return found && { ...found, by: undefined };
  },
});

/** Blames `simulate` for a breach of a rule that only it can break. */
export const ofSimulate = <Observed extends { simulate: unknown }>(rule: Rule<Observed>): Rule<Observed> => ({
  ...rule,
  check(run) {
    const found = rule.check(run);
    return found && { ...found, by: run.simulate as object };
  },
});

/** The judge reads a trace only at the end, so it cannot tell a wrong vector from a right one that was overwritten. */
export const orChangedLater =
  ' These are the stamps as they stood at the end, so check too whether a later event changed the vector’s array.';

const hasReceive = ({ trace }: Simulated): boolean => trace.lines.some(({ kind }) => kind === 'receive');

/** Cites the end of a trace that is too short to cite a particular event. */
const lastOf = ({ trace }: Simulated) => new Citation(Math.max(0, trace.lines.length - 1), 'when it ends');

export const traceWellFormed = defineRule<Simulated>({
  id: 'trace-well-formed',
  title: 'The trace matches the contract',
  headline: 'The trace could not be read',
  explanation:
    '`concurrentPairs`, `verify` and the diagram all rely on each event’s process, kind, stamp and message number.',
  source: 'the contract: TraceEvent',
  reached: ({ trace }) => trace.lines.length > 0,
  check: ({ trace, processes }) =>
    trace.malformed === null
      ? null
      : finding`In the trace of simulate() with processes = ${processes}, the event ${at(trace.lines.length)} cannot be read: ${trace.malformed}.`,
});

export const oneEventPerTick = defineRule<Simulated>({
  id: 'one-event-per-tick',
  title: 'Every tick yields exactly one event',
  headline: 'The trace had the wrong number of events',
  explanation:
    'The caller asks for a number of events. If the chosen action is impossible, the process must do something else instead.',
  source: 'the task: “Every tick yields exactly one event”',
  reached: ({ trace, ticks }) => trace.length !== null && ticks > 0,
  check(run) {
    const { trace, ticks } = run;
    if (trace.length === null || trace.length === ticks) return null;
    return finding`simulate() was asked for ${counted(ticks, 'tick')}, but its trace has ${counted(trace.length, 'event')} ${lastOf(run)}: every tick must yield exactly one.`;
  },
});

export const messageNumbersAreUnique = defineRule<Simulated>({
  id: 'message-numbers-are-unique',
  title: 'A message number belongs to one message',
  headline: 'Two messages had the same number',
  explanation:
    'The number is all that links a receive to its send. If two sends share one, nobody can tell which of them caused the receive.',
  source: 'the contract: TraceEvent.message',
  reached: ({ trace }) => trace.lines.filter(({ kind }) => kind === 'send').length > 1,
  check: ({ trace: { lines } }) => {
    const first = firstByNumber(lines, 'send');
    const second = lines.findIndex(({ kind, message }, index) => kind === 'send' && first.get(message!) !== index);
    if (second < 0) return null;
    const { message } = lines[second]!;
    return finding`A message was sent ${at(first.get(message!)!)}, and another ${at(second)}. Both have the number ${message!}.`;
  },
});

export const receiveFollowsSend = defineRule<Simulated>({
  id: 'receive-follows-send',
  title: 'Nothing is received before it was sent',
  headline: 'A receive had no matching send',
  explanation:
    'A send is the cause of its receive. Without an earlier send of the same number, the trace describes an impossible execution.',
  source: 'Lamport 1978: sending is before receiving',
  reached: hasReceive,
  check: ({ trace: { lines } }) => {
    const sends = sendsOf(lines);
    const tick = lines.findIndex(({ kind }, index) => kind === 'receive' && sends[index] === undefined);
    if (tick < 0) return null;
    const { process, message } = lines[tick]!;
    return finding`Process ${process} received a message ${at(tick)}, but no earlier send has its number, ${message!}.`;
  },
});

export const deliveredOnce = defineRule<Simulated>({
  id: 'delivered-once',
  title: 'A message is received at most once',
  headline: 'A message was received twice',
  explanation: 'This network never duplicates a message, so a receive must take it out of the queue.',
  source: 'the task: “A message is received at most once”',
  reached: hasReceive,
  check: ({ trace: { lines } }) => {
    const first = firstByNumber(lines, 'receive');
    const second = lines.findIndex(({ kind, message }, index) => kind === 'receive' && first.get(message!) !== index);
    if (second < 0) return null;
    const { process, message } = lines[second]!;
    if (isShared(lines, message)) return null;
    return finding`A message was received ${at(first.get(message!)!)}, and process ${process} received it again ${at(second)}. Its number is ${message!}.`;
  },
});

export const neverToItsSender = defineRule<Simulated>({
  id: 'never-to-its-sender',
  title: 'No process sends to itself',
  headline: 'A message went to its own sender',
  explanation: 'A message to oneself orders nothing that the process’s own order does not, so it tests no merge.',
  source: 'the task: “sends to a random other process”',
  reached: hasReceive,
  check: ({ trace: { lines }, processes }) => {
    const alone = processes === 1 ? lines.findIndex(({ kind }) => kind === 'send') : -1;
    if (alone >= 0)
      return finding`Process 0, the only process, sent a message ${at(alone)}: a message must go to another process.`;
    const sends = sendsOf(lines);
    const tick = lines.findIndex(({ process }, index) => lines[sends[index] ?? -1]?.process === process);
    if (tick < 0 || isShared(lines, lines[tick]!.message)) return null;
    return finding`Process ${lines[tick]!.process} sent a message ${at(sends[tick]!)}, and received it itself ${at(tick)}: a message must go to another process.`;
  },
});

export const sameSequenceSameTrace = defineRule<Simulated>({
  id: 'same-sequence-same-trace',
  title: 'The same random sequence gives the same trace',
  headline: 'The same random numbers gave different traces',
  explanation:
    'A simulation helps with debugging only if you can repeat it. That fails if it has other randomness, or remembers an earlier call.',
  source: 'the task: “The same random sequence gives the same trace”',
  reached: ({ trace }) => trace.malformed === null && trace.lines.length > 0,
  check({ trace, difference }) {
    if (!difference) return null;
    const { tick, what, cause } = difference;
    const where = tick < trace.lines.length ? at(tick) : new Citation(Math.max(0, tick - 1), 'after the end');
    return finding`${cause} Two calls with the same arguments and the same numbers from random() gave traces that differ ${where}: ${what}.`;
  },
});

/** If two sends share a number, nobody knows which one arrived. `messageNumbersAreUnique` reports that. */
const isShared = (lines: readonly Line[], number: number | undefined): boolean =>
  lines.filter(({ kind, message }) => kind === 'send' && message === number).length > 1;

/** The index of the first line of this kind with each message number. */
function firstByNumber(lines: readonly Line[], kind: 'send' | 'receive'): Map<number, number> {
  const first = new Map<number, number>();
  lines.forEach((line, index) => {
    if (line.kind === kind && !first.has(line.message!)) first.set(line.message!, index);
  });
  return first;
}
