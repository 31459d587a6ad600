/**
 * Rules for the clocks themselves. Each compares one event with its process's previous state, so it blames the event
 * that went wrong, not a later one that inherited the error. The last rule is the property that the clocks exist to
 * provide.
 */
import { ordinal } from '../../../../contract/text/counted.ts';
import { at, type Finding, finding, vectorText } from '../../../../grader/check/finding.ts';
import { sameVector, vectorOrder } from '../../../../grader/check/vector-order.ts';
import { invariant } from '../../../../grader/kit/invariant.ts';
import { clockBefore, type Clocked, previousOf } from './clocked.ts';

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

export const ownEntryCountsEvents = invariant<Clocked>({
  id: 'own-entry-counts-events',
  title: 'A process’s own entry counts its events',
  explanation: 'Every event, including a receive, adds exactly one to the process’s own entry.',
  source: 'Fidge 1988, rule RA2; Mattern 1988, section 7',
  reached: ({ events }) => events.length > 0,
  check: (execution) =>
    firstOf(execution, (tick) => {
      const { process, kind, clock } = execution.events[tick]!;
      const before = clockBefore(execution, tick).vector[process]!;
      const own = clock.vector[process]!;
      if (own === before + 1) return null;
      return finding`Process ${process} had its ${ordinal(eventsOf(execution, tick))} event, a ${kind === 'local' ? 'local one' : kind}, ${at(tick, execution.events[tick])}, and its own entry ${course(before, own)}: every event must add one to the process’s own entry.`;
    }),
});

export const onlyOwnEntryMoves = invariant<Clocked>({
  id: 'only-own-entry-moves',
  title: 'A process learns about others only through messages',
  explanation: 'A local event or a send tells a process nothing new about other processes.',
  source: 'Fidge 1988, rules RA2 and RA3',
  reached: ({ events }) => events.some(({ kind, clock }) => kind !== 'receive' && clock.vector.length > 1),
  check: (execution) =>
    firstOf(execution, (tick) => {
      const { process, kind, clock } = execution.events[tick]!;
      if (kind === 'receive') return null;
      const before = clockBefore(execution, tick).vector;
      const entry = clock.vector.findIndex((value, index) => index !== process && value !== before[index]);
      if (entry < 0) return null;
      return finding`A ${kind} event on process ${process} ${at(tick, execution.events[tick])} moved its entry for process ${entry} from ${before[entry]!} to ${clock.vector[entry]!}: only a message can tell it about another process.`;
    }),
});

export const mergeTakesMaximum = invariant<Clocked>({
  id: 'merge-takes-maximum',
  title: 'A receive takes the larger of each entry',
  explanation: 'The receiver keeps what it knew and adds what the message carried. Neither vector replaces the other.',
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
      return finding`The message sent ${at(sentAt)} carried ${carried[entry]!} for process ${entry}, and process ${process} had ${before[entry]!} in that entry. After the receive ${at(tick, execution.events[tick])}, it has ${clock.vector[entry]!}, not ${larger(entry)}: a receive takes the larger of each entry.`;
    }),
});

export const lamportAdvancesByOne = invariant<Clocked>({
  id: 'lamport-advances-by-one',
  title: 'A local event or a send adds one to the Lamport counter',
  explanation: 'With no incoming message, the counter only needs to exceed its previous value.',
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

export const lamportExceedsBoth = invariant<Clocked>({
  id: 'lamport-exceeds-both',
  title: 'A receive is later than its send and the process’s earlier events',
  explanation: 'Take the larger of the two counters, then add one.',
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
      return finding`Process ${process}, at Lamport ${before}, received a message sent ${at(sentAt)} with Lamport ${carried}. Its counter is ${clock.lamport} after the receive ${at(tick, execution.events[tick])}, not ${due}: it must be one more than the larger of the two.`;
    }),
});

export const vectorOrderIsCausality = invariant<Clocked>({
  id: 'vector-order-is-causality',
  title: 'V(a) < V(b) exactly when a happened before b',
  // Cites no line: either stamp may be the wrong one.
  explanation:
    'This is what vector clocks are for. The judge computes happened-before from the schedule, never from your clocks.',
  source: 'Mattern 1988, theorem 10; Fidge 1988, equation EA1',
  reached: hasReceive,
  check(execution) {
    const { events, truth } = execution;
    // Skip the comparison if every stamp is correct: correct stamps have the property (see happens-before.test.ts).
    if (events.every(({ stamp }, tick) => sameVector(stamp.vector, truth.vectors[tick]!))) return null;
    return firstOf(execution, (later) => {
      for (let earlier = 0; earlier < later; earlier++) {
        const [a, b] = [events[earlier]!, events[later]!];
        const ordered = truth.before(earlier, later);
        const order = vectorOrder(a.stamp.vector, b.stamp.vector);
        if (ordered && order !== 'before')
          return finding`The event on process ${a.process} ${at(earlier)} happened before the one on process ${b.process} ${at(later)}, yet their vectors ${vectorText(a.stamp.vector)} and ${vectorText(b.stamp.vector)} do not show it: V(a) < V(b) must hold exactly when a happened before b.`;
        if (!ordered && order !== 'concurrent')
          return finding`The events on process ${a.process} ${at(earlier)} and process ${b.process} ${at(later)} are concurrent, yet their vectors ${vectorText(a.stamp.vector)} and ${vectorText(b.stamp.vector)} are ${order === 'equal' ? 'equal' : 'ordered'}: V(a) < V(b) must hold exactly when a happened before b.`;
      }
      return null;
    });
  },
});

/** "stayed 2", "went from 2 to 4". */
const course = (before: number, after: number) =>
  before === after ? `stayed at ${after}` : `went from ${before} to ${after}`;

/** How many events the process has had, this one included. */
function eventsOf(execution: Clocked, tick: number): number {
  const previous = previousOf(execution, tick);
  return previous === undefined ? 1 : eventsOf(execution, previous) + 1;
}
