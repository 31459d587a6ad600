/** The figure that leaves the site for a grade, and when there is none. Pure. */
import { minuteMs } from '#contract/time-units.ts';
import type { Grade } from './grade.ts';
import { isPast } from './window.ts';

/**
 * Whether an exam has no figure to export yet. An earlier sitting's points stand until the resit is judged, but a 0
 * waits for it. Homework can always rise, and released programs expect its figure.
 */
export const lacksFigure = ({ points, pending, exam }: Pick<Grade, 'points' | 'pending' | 'exam'>): boolean =>
  exam !== undefined && pending !== undefined && !(exam.standsUntilResit && points > 0);

const hasNothing = ({ points, adjusted, state, exempt }: Grade): boolean =>
  points === 0 && adjusted === 'no' && state !== 'met' && !exempt;

/** Whether the learner has no points yet, but the opening or the due time was still ahead at `atMs`. */
export const stillHasTime = (grade: Grade, atMs: number): boolean =>
  hasNothing(grade) && !grade.exam && (isUnopened(grade, atMs) || (grade.dueMs !== null && !isPast(grade.dueMs, atMs)));

export const isUnopened = ({ opensMs }: Grade, atMs: number): boolean => opensMs !== null && atMs < opensMs;

/** Null if an exam has no figure yet, the grade is not the cohort's to see, or the learner is exempt. */
export const pointsOf = (grade: Grade): number | null =>
  lacksFigure(grade) || grade.hidden || grade.exempt ? null : grade.points;

/**
 * What a platform's file holds. Learners would see a 0 in their running grade, so it waits for the opening, the due
 * time, the verdict and the review. Homework's other figures never wait: an empty cell could erase an earlier import's.
 */
export function scoreOf(grade: Grade, atMs: number): number | null {
  const isUndecided = grade.state === 'in-review' || grade.marked?.awaitsReview || grade.pending !== undefined;
  const waits = stillHasTime(grade, atMs) || (hasNothing(grade) && isUndecided);
  return waits ? null : pointsOf(grade);
}

/** What an open cohort sends to its platform. Without the exception, undated work would show a 0 from the first day. */
export const runningScoreOf = (grade: Grade, atMs: number): number | null =>
  hasNothing(grade) && grade.dueMs === null ? null : scoreOf(grade, atMs);

/** When time alone may change a score. An exam closes as its minute begins, and homework is due as its minute ends. */
export const scoreTurnsOf = ({ opensMs, dueMs }: Grade): number[] =>
  [opensMs, dueMs, dueMs && dueMs + minuteMs].filter((atMs) => atMs !== null);
