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

export interface Enrolment extends Stay {
  extra: ExtraTime;
  /** For each attempt that got more minutes, all of them: its extra time too. `atMs` is the latest grant's. */
  granted: readonly { kata: string; minutes: number; atMs: number }[];
  /** Oldest first. */
  adjustments: readonly Adjustment[];
  /** The katas whose lateness was excused in an earlier version. */
  excused: readonly string[];
}
