/** What a gradebook says beside a grade, and when it gives a platform no score. Pure. */
import { latenessOf } from '#content/course/due.ts';
import type { Grade } from '#content/course/grade.ts';
import { missingWords } from '#content/course/missing-words.ts';

/** Whether an acceptance alone would raise the points. It never changes adjusted ones. */
export const awaitsReview = ({ adjusted, state, shares }: Grade): boolean =>
  adjusted === 'no' && (state === 'in-review' || shares?.awaitsReview === true);

/** Whether the learner has done the rest, and only a sentence or a revision keeps them from all of the points. */
export const lacksOnlyWriting = ({ adjusted, state }: Grade): boolean =>
  adjusted === 'no' && (state === 'no-sentence' || state === 'returned');

const hasNothing = ({ points, adjusted, state }: Grade): boolean =>
  points === 0 && adjusted === 'no' && state !== 'met';

/** Whether the learner has no points yet, but still had time at `atMs`. */
export const stillHasTime = (grade: Grade, atMs: number): boolean =>
  hasNothing(grade) && grade.dueMs !== null && latenessOf(null, grade, atMs) === 'not-late';

/**
 * What a platform gets. Learners would see a 0 in their running grade, so it waits for the due time and the review.
 * Earned and adjusted points never wait: an empty cell could erase those of an earlier import.
 */
export function scoreOf(grade: Grade, atMs: number): number | null {
  const waits = stillHasTime(grade, atMs) || (hasNothing(grade) && grade.state === 'in-review');
  return waits ? null : grade.points;
}

/** No mark has a comma, which separates a row's notes. None quotes a reason, because files get passed on. */
export function marksOf(grade: Grade): string[] {
  const marks: string[] = [];
  if (grade.adjusted === 'yes') marks.push('points adjusted');
  if (grade.adjusted === 'overtaken') marks.push(`points adjusted (later work would earn ${grade.earned})`);
  if (grade.adjustments.some(({ dueMs }) => dueMs !== null)) marks.push('personal due time');
  if (awaitsReview(grade))
    marks.push(grade.state === 'in-review' ? 'lacks only a review' : 'one share lacks only a review');
  if (lacksOnlyWriting(grade)) marks.push(`lacks only ${missingWords(grade.missing)}`);
  return marks;
}
