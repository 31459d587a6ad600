/** Which of an execution's events a verdict shows. */
import type { Trace } from '#contract/verdict/trace.ts';
import { partOf } from '#grader/kit/world/with-events.ts';
import { traceOf } from '../../world/trace.ts';
import type { Turn } from '../books/book-entries.ts';
import type { RaftSchedule } from '../schedules/schedule.ts';

/**
 * Indices of the events up to the violation. Omits timers that changed nothing, such as polling a clock every 10 ms.
 */
export function toldOf(happened: readonly Turn[], causes: readonly number[]): number[] {
  const before = new Map<number, Turn>();
  const told: number[] = [];
  for (const turn of happened.slice(0, Math.max(...causes) + 1)) {
    const last = before.get(turn.node.index);
    before.set(turn.node.index, turn);
    const idle = turn.kind === 'timer' && turn.sent.length === 0 && last !== undefined && sameState(last, turn);
    if (!idle || causes.includes(turn.event)) told.push(turn.event);
  }
  return told;
}

/**
 * An election, the leader's crash, the next election, and the old leader's return as a follower; without idle timers.
 * Null if a third candidate or a split vote got in the way.
 */
export function reElectionOf(schedule: RaftSchedule, happened: readonly Turn[]): Trace | null {
  const [first, second] = happened.filter(({ wins }) => wins);
  if (!first || !second || first.node === second.node) return null;
  const follows = happened.find(
    ({ node, received }) =>
      node === first.node && received?.message.term === second.term && received.message.type === 'AppendEntries',
  );
  if (!follows || happened.slice(0, follows.event).filter(({ election }) => election).length > 2) return null;
  return partOf(traceOf(schedule, happened), toldOf(happened, [follows.event]));
}

function sameState(one: Turn, other: Turn): boolean {
  const sameDisk = one.disk?.term === other.disk?.term && one.disk?.vote === other.disk?.vote;
  return sameDisk && one.term === other.term && one.vote === other.vote && one.role === other.role;
}
