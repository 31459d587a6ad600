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

/** When an exam can be sat, before any extra time. Unlike a due time, it closes as its minute begins. */
export interface ExamWindow {
  kata: string;
  opensMs: number;
  closesMs: number;
  /** The number of the sitting that it is for. */
  sitting: number;
}

/** A learner's attempt at one of the cohort's exams. */
export interface Sitting {
  kata: string;
  /** 1, and then one more for each resit. */
  number: number;
  attempt: string;
  startedMs: number;
  deadlineMs: number;
  endedMs: number | null;
  /** True for a resit whose submissions add no code to the starter. */
  onlyStarter?: boolean | null;
}

export interface Enrolment extends Stay {
  extra: ExtraTime;
  granted: readonly Granted[];
  /** Oldest first. */
  adjustments: readonly Adjustment[];
  /** The katas whose lateness was excused in an earlier version. */
  excused: readonly string[];
  /** Their own windows, and then their section's. */
  windows: readonly ExamWindow[];
  /** Oldest first. */
  sittings: readonly Sitting[];
  /** Set for instructors if the cohort holds nothing of this learner but their exams. */
  examsOnly?: true;
}
