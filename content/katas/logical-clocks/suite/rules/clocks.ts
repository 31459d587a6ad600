/**
 * Rules for the clocks themselves. Each compares one event with its process's previous state, so it blames the event
 * that went wrong, not a later one that inherited the error. The last rule is the property that the clocks exist to
 * provide.
 */
import { at, finding, type Finding } from '#grader/check/finding.ts';
import { vectorOrder } from '#grader/check/vector-order.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { listText, sameVector } from '../../world/stamp.ts';
import { clockBefore, type Clocked } from '../books/clocked.ts';

/** Checks the events in order, and returns the first finding. */
function firstOf(execution: Clocked, check: (tick: number) => Finding | null): Finding | null {
  for (let tick = 0; tick < execution.events.length; tick++) {
    const found = check(tick);
    if (found) return found;
  }
  return null;
}

/** Whether any message arrived. Without one, the rules for merging are not tested. */
export const hasReceive = ({ events }: Clocked): boolean => events.some(({ sentAt }) => sentAt !== undefined);

export const ownEntryCountsEvents = defineRule<Clocked>({
  id: 'own-entry-counts-events',
  title: 'A process’s own entry counts its events',
  headline: 'A process’s own entry did not go up by one',
  explanation:
    'The own entry is what tells a process’s events apart. If an event skips it, two events look simultaneous, or out of order.',
  source: 'Fidge 1988, rule RA2; Mattern 1988, section 7',
  reached: ({ events }) => events.length > 0,
  check: (execution) =>
    firstOf(execution, (tick) => {
      const { process, kind, clock } = execution.events[tick]!;
      const before = clockBefore(execution, tick).vector[process]!;
      const own = clock.vector[process]!;
      if (own === before + 1) return null;
      return finding`Process ${process} had a ${kind} event ${at(tick, execution.events[tick])}, and its own entry ${course(before, own)}: every event must add one to it.`;
    }),
});

export const onlyOwnEntryMoves = defineRule<Clocked>({
  id: 'only-own-entry-moves',
  title: 'A process learns about others only through messages',
  headline: 'Another process’s entry changed without a message',
  explanation:
    'An entry for another process says how many of its events have reached this one. Raising it without a message claims a cause that does not exist.',
  source: 'Fidge 1988, rules RA2 and RA3',
  reached: ({ events }) => events.some(({ kind, clock }) => kind !== 'receive' && clock.vector.length > 1),
  check: (execution) =>
    firstOf(execution, (tick) => {
      const { process, kind, clock } = execution.events[tick]!;
      if (kind === 'receive') return null;
      const before = clockBefore(execution, tick).vector;
      const entry = clock.vector.findIndex((value, index) => index !== process && value !== before[index]);
      if (entry < 0) return null;
      return finding`Process ${process} had a ${kind} event ${at(tick, execution.events[tick])}, and its entry for another process changed. Entry ${entry} ${course(before[entry]!, clock.vector[entry]!)}, but only a receive may change it.`;
    }),
});

export const mergeTakesMaximum = defineRule<Clocked>({
  id: 'merge-takes-maximum',
  title: 'A receive takes the larger of each entry',
  headline: 'A receive did not take the larger entry',
  explanation:
    'After a receive, a process knows all that it knew and all that the sender knew. Any other entry forgets a cause or invents one.',
  source: 'Mattern 1988, section 7',
  reached: hasReceive,
  check: (execution) =>
    firstOf(execution, (tick) => {
      const { process, clock, sentAt } = execution.events[tick]!;
      if (sentAt === undefined) return null;
      const before = clockBefore(execution, tick).vector;
      const carried = execution.events[sentAt]!.stamp.vector;
      const larger = (entry: number) => Math.max(before[entry]!, carried[entry]!);
      const entry = clock.vector.findIndex((value, index) => index !== process && value !== larger(index));
      if (entry < 0) return null;
      return finding`A message sent ${at(sentAt)} reached process ${process} ${at(tick, execution.events[tick])}. The receiver had ${listText(before)} and the message carried ${listText(carried)}, so entry ${entry} must be the larger value, ${larger(entry)}. Your code made it ${clock.vector[entry]!}.`;
    }),
});

export const lamportAdvancesByOne = defineRule<Clocked>({
  id: 'lamport-advances-by-one',
  title: 'A local event or a send adds one to the Lamport counter',
  headline: 'The Lamport counter did not go up by one',
  explanation: 'The counter orders a process’s own events, so each of them must move it on.',
  source: 'Lamport 1978, IR1',
  reached: ({ events }) => events.some(({ kind }) => kind !== 'receive'),
  check: (execution) =>
    firstOf(execution, (tick) => {
      const { process, kind, clock } = execution.events[tick]!;
      const before = clockBefore(execution, tick).lamport;
      if (kind === 'receive' || clock.lamport === before + 1) return null;
      return finding`Process ${process} had a ${kind} event ${at(tick, execution.events[tick])}, and its Lamport counter ${course(before, clock.lamport)}: it must go up by one.`;
    }),
});

export const lamportExceedsBoth = defineRule<Clocked>({
  id: 'lamport-exceeds-both',
  title: 'A receive is later than its send and the process’s earlier events',
  headline: 'A receive got the wrong Lamport time',
  explanation:
    'A receive has two causes: its send and the process’s previous event. The larger counter plus one is the first value that comes after both.',
  source: 'Lamport 1978, IR2',
  reached: hasReceive,
  check: (execution) =>
    firstOf(execution, (tick) => {
      const { process, clock, sentAt } = execution.events[tick]!;
      if (sentAt === undefined) return null;
      const before = clockBefore(execution, tick).lamport;
      const carried = execution.events[sentAt]!.stamp.lamport;
      const due = Math.max(before, carried) + 1;
      if (clock.lamport === due) return null;
      return finding`A message sent ${at(sentAt)} reached process ${process} ${at(tick, execution.events[tick])}. The receiver’s Lamport counter was ${before} and the message’s was ${carried}, so it must become ${due}: the larger, plus one. Your code made it ${clock.lamport}.`;
    }),
});

export const vectorOrderIsCausality = defineRule<Clocked>({
  id: 'vector-order-is-causality',
  title: 'One vector is less than another exactly when its event happened before',
  headline: 'Two vectors contradicted the order of their events',
  // Cites no line: either stamp may be the wrong one.
  explanation:
    'This is what vector clocks are for: two stamps alone tell you whether one event could have caused the other.',
  source: 'Mattern 1988, theorem 10; Fidge 1988, equation EA1',
  reached: hasReceive,
  check(execution) {
    const { events, truth } = execution;
    // Skip the comparison if every stamp is correct: correct stamps have the property (see happens-before.test.ts).
    if (events.every(({ stamp }, tick) => sameVector(stamp.vector, truth.vectors[tick]!))) return null;
    return firstOf(execution, (later) => {
      for (let earlier = 0; earlier < later; earlier++) {
        const a = events[earlier]!;
        const b = events[later]!;
        const ordered = truth.before(earlier, later);
        const order = vectorOrder(a.stamp.vector, b.stamp.vector);
        if (ordered && order !== 'before')
          return finding`The event on process ${a.process} ${at(earlier)} happened before the one on process ${b.process} ${at(later)}, yet their vectors ${listText(a.stamp.vector)} and ${listText(b.stamp.vector)} do not show it: a vector must be less exactly when its event happened before.`;
        if (!ordered && order !== 'concurrent')
          return finding`The events on process ${a.process} ${at(earlier)} and process ${b.process} ${at(later)} are concurrent, yet their vectors ${listText(a.stamp.vector)} and ${listText(b.stamp.vector)} are ${order === 'equal' ? 'equal' : 'ordered'}: a vector must be less exactly when its event happened before.`;
      }
      return null;
    });
  },
});

/** "stayed 2", "went from 2 to 4". */
const course = (before: number, after: number) =>
  before === after ? `stayed at ${after}` : `went from ${before} to ${after}`;
