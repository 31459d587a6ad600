/** What a gradebook says beside a grade. Pure. */
import type { Pending } from '#content/course/credit.ts';
import type { Grade } from '#content/course/grade.ts';
import { lateSumWords } from '#content/course/late-words.ts';
import { totalOf } from '#content/course/points.ts';
import { pointsOf } from '#content/course/score.ts';
import { missingWords } from '#content/standing/missing-words.ts';

/** Whether an acceptance alone would raise the points. It never changes adjusted ones. */
export const awaitsReview = ({ adjusted, exempt, state, shares, marked }: Grade): boolean =>
  adjusted === 'no' && !exempt && (state === 'in-review' || (marked ?? shares)?.awaitsReview === true);

/** Whether the learner has done the rest, and only a sentence or a revision keeps them from all of the points. */
export const lacksOnlyWriting = ({ adjusted, exempt, state, marked }: Grade): boolean =>
  adjusted === 'no' &&
  !exempt &&
  (!marked || marked.met < marked.lines) &&
  (state === 'no-sentence' || state === 'returned');

/** Whether it keeps its row from having a total. An exam that is still ahead does not, or no total would show all term. */
export const isWithheld = (grade: Grade): boolean =>
  pointsOf(grade) === null && !grade.exempt && grade.pending !== 'exam-ahead';

export const exportedTotalOf = (grades: readonly Grade[]): number | null =>
  grades.some(isWithheld) ? null : totalOf(grades);

export const isStillExamined = ({ pending }: Grade): boolean => pending === 'attempt' || pending === 'window';

const pendingMarks: Record<Pending, string> = {
  verdict: 'awaiting a verdict',
  'our-error': 'not judged because of an internal error',
  attempt: 'exam in progress',
  window: 'can still sit the exam',
  'exam-ahead': 'exam not yet open',
};

const outsideMarks: Record<NonNullable<Grade['outside']>, string> = {
  early: 'work begun before the opening did not count',
  'after-close': 'work after the close did not count',
};

function examMarksOf({ exam }: Grade): string[] {
  if (exam?.state === 'missed') return ['absent'];
  if (!exam?.sitting) return [];
  const marks = exam.sitting > 1 ? ['resit'] : [];
  if (exam.state === 'upcoming' || exam.state === 'due') marks.push('resit to come');
  return marks;
}

/** No mark quotes a reason, because files get passed on. */
export function marksOf(grade: Grade): string[] {
  if (grade.hidden) return ['not shared'];
  if (grade.exempt) return ['exempt'];
  const marks = examMarksOf(grade);
  if (grade.pending) marks.push(pendingMarks[grade.pending]);
  if (grade.adjusted === 'yes') marks.push('points adjusted');
  if (grade.adjusted === 'overtaken') marks.push(`points adjusted (later work would earn ${grade.earned})`);
  if (grade.adjusted === 'no' && grade.late?.gained) marks.push(lateSumWords(grade.late));
  // Final grades from earlier versions have only the adjustment.
  if (grade.isPersonal || grade.adjustments.some(({ dueMs }) => dueMs !== null)) marks.push('personal due time');
  if (grade.outside) marks.push(outsideMarks[grade.outside]);
  if (awaitsReview(grade))
    marks.push(
      grade.state === 'in-review'
        ? 'lacks only a review'
        : `${grade.marked ? 'a text' : 'one share'} lacks only a review`,
    );
  if (lacksOnlyWriting(grade)) marks.push(`lacks only ${missingWords(grade)}`);
  return marks;
}
