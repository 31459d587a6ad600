/** What the site, its pages and the worker must agree on about an attempt: its modes, its ends and its timing. */

export const modes = ['practice', 'timed', 'from-memory'] as const;
export type Mode = (typeof modes)[number];

/** The learner submitted the attempt; its deadline passed, which submits the last draft; or the learner gave up. */
export const ends = ['handed-in', 'expired', 'abandoned'] as const;
export type End = (typeof ends)[number];

/** Allows for requests in flight at the deadline: a submission or draft up to this much later is in time. */
export const graceMs = 3000;

/** The last moment that is in time; null if there is no clock. */
export const closesAt = (deadlineAt: Date | null): Date | null =>
  deadlineAt === null ? null : new Date(deadlineAt.getTime() + graceMs);

/**
 * Whether work that arrived at `at` is in time. The grace's last millisecond counts. Always true if there is no clock.
 */
export function arrivedInTime(deadlineAt: Date | null, at: Date): boolean {
  const closes = closesAt(deadlineAt);
  return closes === null || at <= closes;
}

/**
 * How long the worker waits after an attempt closes, so that it seldom submits a draft whose successor is still being
 * written. Nothing depends on it: a slower save submits itself.
 */
export const settleMs = 1000;

/**
 * What a warned learner lets an attempt end in spite of. `argument`: one that is missing or can't be accepted.
 * `anything`: also code that is too large or unsaved, for which the last saved version that fits stands in.
 */
export const obstacles = ['argument', 'anything'] as const;
export type Obstacle = (typeof obstacles)[number];
