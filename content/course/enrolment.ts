/** What a cohort holds about one learner, besides their work. Moments are in ms since 1970. */
import type { ExtraTime } from '#contract/teaching/extra-time.ts';
import type { Stay } from '../standing/cohort-count.ts';

/** An instructor has set a learner's points, their due time or both. */
export interface Adjustment {
  id: string;
  kata: string;
  points: number | null;
  dueMs: number | null;
  reason: string;
  atMs: number;
  /** How much of the kata's points the work earned then, from 0 to 1. The kata's worth may change. */
  fraction: number;
}

/** Minutes for one attempt, whether granted live or as its extra time. */
export interface Granted {
  kata: string;
  /** When the attempt began, which tells it from the kata's others. */
  startedMs: number;
  minutes: number;
  atMs: number;
  /** The cohorts that the granter instructs or did. Null for an operator or an erased account. */
  cohortIds: readonly string[] | null;
}

export interface Enrolment extends Stay {
  extra: ExtraTime;
  granted: readonly Granted[];
  /** Oldest first. */
  adjustments: readonly Adjustment[];
  /** The katas whose lateness was excused in an earlier version. */
  excused: readonly string[];
}
