/** When a learner counts as stuck. The board shows these, so they stand apart from stuck.ts, which reads the catalogue. */
import { dayMs, minuteMs } from '#contract/time-units.ts';

/** In practice, a step further counts as a stage further. */
export const stuckThresholds = {
  /** Judged submissions in a row that open with the same rule or end the same way, and get no stage further. */
  sameRuleTries: 4,
  /** Judged submissions in a row that fail on any rule, and get no stage further. */
  failedTries: 6,
  /** Judged submissions in a row, unfinished ones included, that get no stage further than the first of them. */
  sameStageTries: 6,
  /** Time without a saved keystroke after a failed submission, while its attempt is open. */
  silentInAttemptMs: 10 * minuteMs,
  /** Time without any work after a failed submission, once its attempt is over. */
  silentAfterFailureMs: 2 * dayMs,
  /** Time without any work, while part of the standard is left to do. */
  idleMs: 7 * dayMs,
  /** Time left in an attempt that has no pass yet. */
  timeLeftMs: 5 * minuteMs,
} as const;
