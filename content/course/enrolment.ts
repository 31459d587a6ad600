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
  /** What the learner's work earned then. */
  earned: number;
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
