/**
 * What a cohort counts. A learner's own standing counts their self-assessments too, but a cohort counts an analysis or
 * an explanation only once an instructor has accepted it. Pure.
 */
import type { Standing } from './standing.ts';
import type { InstructorReview, ReviewState, WorkItem, WritingItem } from './work.ts';

/** An argument counts without a review, so a self-assessment of one gives an instructor nothing to confirm. */
export const needsInstructor = (kind: WritingItem['kind']): boolean => kind !== 'argument';

/** A learner's time in one cohort, in ms since 1970. */
export interface Stay {
  cohortId: string;
  /** When they first joined. */
  joinedMs: number;
  /** Null while they are a member. */
  leftMs: number | null;
}

/** A learner's work as one cohort sees it. Apply the standard to this to get the cohort's count. */
export function forCohort(all: readonly WorkItem[], stay: Stay): WorkItem[] {
  const work = all.filter(({ at }) => at.getTime() < (stay.leftMs ?? Infinity));
  return work.map((item) => (item.kind === 'submission' ? item : { ...item, review: cohortReview(item, work, stay) }));
}

/** Whether a cohort counts less towards any requirement than the learner's own standing does. */
export const countsLess = (cohort: Standing, own: Standing): boolean =>
  cohort.requirements.some(({ have }, index) => have < own.requirements[index]!.have);

/** The cohort's own review decides. Until there is one, another instructor's acceptance counts. */
function cohortReview(text: WritingItem, work: readonly WorkItem[], stay: Stay): ReviewState {
  const own = ownReview(text, stay);
  if (own?.outcome === 'returned') return { kind: 'returned', at: own.at, by: own.by, byCohort: true };
  const decisive = own ?? otherReview(text, work, stay);
  return decisive ? { kind: decisive.outcome, at: decisive.at, by: decisive.by } : unreviewed(text);
}

const ownReview = ({ reviews }: WritingItem, { cohortId }: Stay): InstructorReview | undefined =>
  reviews.findLast(({ cohortIds }) => cohortIds.includes(cohortId));

/**
 * From the day a learner joins, a cohort ignores other cohorts' returns. Nobody can review a version that has been
 * replaced, though, so its review of a newer one ends that.
 */
function otherReview(text: WritingItem, work: readonly WorkItem[], stay: Stay): InstructorReview | undefined {
  const isIgnored = ({ outcome, cohortIds, at }: InstructorReview): boolean =>
    outcome === 'returned' &&
    cohortIds.length > 0 &&
    at.getTime() >= stay.joinedMs &&
    !work.some((other) => replaces(other, text) && ownReview(other, stay));
  return text.reviews.findLast((review) => !isIgnored(review));
}

const replaces = (other: WorkItem, text: WritingItem): other is WritingItem =>
  other.kind === text.kind && other.kata === text.kata && other.attempt?.id === text.attempt?.id && other.at > text.at;

/** A text that its writer marked as needing work stays returned, because they owe a new version. */
function unreviewed({ kind, review, reviews }: WritingItem): ReviewState {
  if (review.kind === 'accepted' && review.by.kind === 'writer')
    return needsInstructor(kind) ? { kind: 'waiting', for: 'instructor', selfAssessed: true } : review;
  return reviews.length > 0 ? { kind: 'waiting', for: 'instructor' } : review;
}
