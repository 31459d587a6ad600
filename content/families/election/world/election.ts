import type { History } from '#grader/sim/service/history.ts';
import type { Coordination, ElectionTypes } from './coordination.ts';
import type { Schedule } from './schedule.ts';

/** One execution, with what it was played on. */
export interface Election<T extends ElectionTypes = ElectionTypes> extends History<T> {
  on: Coordination<T>;
  schedule: Schedule;
  /** Whether it ran to its end, and none of its troubles found a message to strike. */
  untroubled?: boolean;
}
