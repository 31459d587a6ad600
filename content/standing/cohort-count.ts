/**
 * What a cohort counts. A learner's own standing counts their self-assessments too, but a cohort counts an analysis or
 * an explanation only once an instructor has accepted it. Pure.
 */
import type { Standing } from './standing.ts';
import type { ReviewState, WorkItem, WritingItem } from './work.ts';

/** An argument counts without a review, so a self-assessment of one gives an instructor nothing to confirm. */
export const needsInstructor = (kind: WritingItem['kind']): boolean => kind !== 'argument';

/** A learner's work as their cohorts see it. Apply the standard to this to get the cohort's count. */
export const forCohort = (work: readonly WorkItem[]): WorkItem[] =>
  work.map((item) => (item.kind === 'submission' ? item : { ...item, review: cohortReview(item) }));

/** Whether a cohort counts less towards any requirement than the learner's own standing does. */
export const countsLess = (cohort: Standing, own: Standing): boolean =>
  cohort.requirements.some(({ have }, index) => have < own.requirements[index]!.have);

/** A text that its writer marked as needing work stays returned, because they owe a new version. */
function cohortReview({ kind, review }: WritingItem): ReviewState {
  if (review.kind !== 'accepted' || review.by.kind === 'instructor') return review;
  if (review.laterReturn) return { kind: 'returned', ...review.laterReturn };
  return needsInstructor(kind) ? { kind: 'waiting', for: 'instructor', selfAssessed: true } : review;
}
