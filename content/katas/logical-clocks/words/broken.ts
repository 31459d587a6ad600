/**
 * Labels for the broken rules of logical clocks. The fault is often not in the trace, but in what `verify()` or
 * `concurrentPairs()` returned, or in many runs together. These labels are then all that the diagram shows of it.
 */
import { numberIn, numbersIn } from '#content/words/reading.ts';
import { breach, type Breach, type Breaches } from '#content/words/telling.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { stampInShort, vectorIn } from './stamps.ts';

export interface Tick {
  event: TraceEvent;
  /** The tick of the other cited event; null if the sentence cites only this one. */
  other: number | null;
  /** The process's previous event. */
  earlier: TraceEvent | undefined;
}

/** The event's clock, and what is wrong with it. */
const clockAnd = ({ event }: Tick, brief: string, what: string): Breach =>
  breach(brief, ...[stampInShort(event.state), what].filter((line) => line !== ''));

/** For rules that only many runs together can break. The diagram shows one run, which is fine on its own. */
const ofManyRuns =
  (brief: string, what: string) =>
  (tick: Tick): Breach =>
    clockAnd(tick, brief, what);

export const brokenClocks: Breaches<Tick> = {
  'every-kind-occurs': ofManyRuns('kind missing', 'an event kind is missing'),
  'any-process-may-come-next': ofManyRuns('not random', 'turns are not random'),
  'every-pair-exchanges-messages': ofManyRuns('silent pair', 'one pair never talks'),
  'queued-messages-arrive': ofManyRuns('fixed queues', 'queues are too limited'),
  'randomness-decides': ofManyRuns('not random', 'not decided by random()'),
  'every-tick-is-random': ofManyRuns('not random', 'this tick is scripted'),
  'lamport-advances-by-one': (tick) => lamport(tick, (lamportOf(tick.earlier?.state) ?? 0) + 1),
  'lamport-exceeds-both': (tick) =>
    lamport(tick, Math.max(lamportOf(tick.earlier?.state) ?? 0, lamportOf(tick.event.message?.body) ?? 0) + 1),
  'merge-takes-maximum': (tick) => vector(tick, merged(tick)),
  'vector-order-is-causality': (tick) =>
    tick.event.ledger ? null : clockAnd(tick, 'wrong order', `misordered with tick ${tick.other ?? '–'}`),
  'concurrent-pairs-are-concurrent': (tick) =>
    clockAnd(tick, 'concurrent?', tick.other === null ? 'paired with itself' : `“concurrent” with tick ${tick.other}`),
  'concurrent-pairs-complete': (tick) => clockAnd(tick, 'pair missed', 'concurrent pair missed'),
  'pairs-in-order-once': (tick) => clockAnd(tick, 'bad listing', `wrongly listed with ${tick.other ?? '–'}`),
  'answers-well-formed': (tick) => clockAnd(tick, 'unreadable', 'its pairs are unreadable'),
  'verify-reports-every-fault': (tick) => clockAnd(tick, 'not reported', 'fault not reported'),
  'verify-reports-only-faults': (tick) => clockAnd(tick, 'reported', 'wrongly reported'),
  'trace-left-as-given': (tick) => clockAnd(tick, 'changed', 'input trace modified'),
  'stamps-never-change': (tick) =>
    clockAnd(
      tick,
      'stamp changed',
      tick.other === null ? 'its stamp changes later' : `tick ${tick.other}’s stamp changed`,
    ),
  'message-left-as-received': (tick) => clockAnd(tick, 'modified', 'changes the message'),
  'stamp-is-clock-after-event': ({ event }) =>
    breach('wrong stamp', `stamped ${stampInShort(event.state.stamp)},`, `but clock ${stampInShort(event.state)}`),
  'clocks-start-at-zero': ({ event }) =>
    breach('not at zero', `starts at ${stampInShort(event.state)},`, 'not at zero'),
  'delivered-once': ({ other }) => breach('duplicate', 'receives it again,', `first at tick ${other ?? '–'}`),
  'never-to-its-sender': ({ event }) =>
    breach('to itself', event.kind === 'receive' ? 'gets its own message' : 'sends to itself'),
  'message-names-both-ends': () => breach('wrong from/to', 'message has the wrong', 'sender or receiver'),
  'message-numbers-are-unique': ({ event }) =>
    breach(
      'same number',
      `message ${numberIn(event.state, 'message') ?? event.message?.id ?? '–'}: number`,
      'already in use',
    ),
  'receive-follows-send': () => breach('never sent', 'receives a message', 'that was never sent'),
  'one-event-per-tick': ({ event }) =>
    event.kind === 'start'
      ? breach('no event', 'no event in this tick')
      : breach('wrong length', 'the trace has the wrong', 'number of events'),
  'same-sequence-same-trace': () => breach('not repeatable', 'same random numbers,', 'different event'),
  'stamps-well-formed': () => breach('invalid clock', 'has an invalid clock'),
  'trace-well-formed': () => breach('unreadable', 'unreadable in the trace'),
};

const lamportOf = (stamp: unknown): number | null => numberIn(stamp, 'lamport');

/**
 * `expected` follows from the process's previous clock. If the judge expects something else, that clock was already
 * wrong.
 */
function lamport({ event, earlier }: Tick, expected: number): Breach {
  const own = `Lamport ${lamportOf(event.state)}`;
  if (lamportOf(event.ledger ?? event.state) === expected) return breach(own, `${own},`, `should be ${expected}`);
  const carried = lamportOf(event.message?.body);
  return breach(
    own,
    `${own}, after ${lamportOf(earlier?.state) ?? 0}`,
    ...(carried === null ? [] : [`and a message with ${carried}`]),
  );
}

function vector({ event, earlier }: Tick, expected: readonly number[] | null): Breach | null {
  if (!expected) return null;
  const own = stampInShort(event.state);
  const right = stampInShort({ vector: expected });
  if (vectorIn(event.ledger ?? event.state) === right) return breach(own, `${own},`, `should be ${right}`);
  return breach(own, `${own}, after`, `it had ${stampInShort(earlier?.state)}`);
}

/** The vector that a receive must leave: the maximum of each entry, with the process's own entry advanced by one. */
function merged({ event, earlier }: Tick): readonly number[] | null {
  const carried = numbersIn(event.message?.body, 'vector');
  const own = numbersIn(earlier?.state, 'vector');
  return (
    carried &&
    carried.map((entry, process) =>
      process === event.node ? (own?.[process] ?? 0) + 1 : Math.max(entry, own?.[process] ?? 0),
    )
  );
}
