/**
 * What a cohort counts. A learner's own standing counts their self-assessments too, but a cohort counts an analysis or
 * an explanation only once an instructor has accepted it. Pure.
 */
import { isOwnIncident } from '../katas/outage-postmortem/own-incident.ts';
import { sumOfMarks } from '../prose/rubric.ts';
import type { Standing } from './standing.ts';
import type { InstructorReview, ReviewState, WorkItem, WritingItem } from './work.ts';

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
  return work.map((item) =>
    item.kind === 'submission'
      ? item
      : { ...item, review: cohortReview(item, work, stay), marking: markingOf(item, stay) },
  );
}

/** Until the cohort reviews the text itself, the best acceptance counts, so that no outsider can lower its points. */
function markingOf({ reviews }: WritingItem, { cohortId }: Stay): WritingItem['marking'] {
  const own = ownReview(reviews, cohortId);
  if (own) return own.marks && { marks: own.marks, byCohort: true };
  const [best] = reviews
    // An earlier version's return may name no cohort, and then counts in all.
    .filter(({ outcome, cohortIds }) => outcome === 'accepted' || cohortIds.length === 0)
    .flatMap(({ marks }) => (marks ? [marks] : []))
    .toSorted((one, other) => sumOfMarks(other) - sumOfMarks(one));
  return best && { marks: best, byCohort: false };
}

/** Whether a cohort counts less towards any requirement than the learner's own standing does. */
export const countsLess = (cohort: Standing, own: Standing): boolean =>
  cohort.requirements.some(({ have }, index) => have < own.requirements[index]!.have);

type Decided = Pick<InstructorReview, 'outcome' | 'cohortIds' | 'at'>;

/**
 * Picks the instructor's review that a cohort counts for a text's newest version. Its own decides. Until there is one,
 * another instructor's acceptance counts. domain/work/writing/queue.ts says the same in SQL.
 */
export function decidingReview<Review extends Decided>(
  { kind, reviews }: { kind: WritingItem['kind']; reviews: readonly Review[] },
  { cohortId, joinedMs }: Pick<Stay, 'cohortId' | 'joinedMs'>,
): Review | undefined {
  // From the day a learner joins, a cohort ignores other cohorts' returns. An argument earns points despite an earlier
  // one too, so the cohort must get to read it.
  const isIgnored = ({ outcome, cohortIds, at }: Review): boolean =>
    outcome === 'returned' && cohortIds.length > 0 && (at.getTime() >= joinedMs || kind === 'argument');
  return ownReview(reviews, cohortId) ?? reviews.findLast((review) => !isIgnored(review));
}

/** Whether this is a return that one of these cohorts has not taken back. `reviews` is oldest first. */
export const isStandingReturn = <Review extends Omit<Decided, 'at'>>(
  review: Review,
  reviews: readonly Review[],
  cohortIds: readonly string[],
): boolean => review.outcome === 'returned' && cohortIds.some((id) => ownReview(reviews, id) === review);

const ownReview = <Review extends Pick<Decided, 'cohortIds'>>(reviews: readonly Review[], cohortId: string) =>
  reviews.findLast(({ cohortIds }) => cohortIds.includes(cohortId));

function cohortReview(text: WritingItem, work: readonly WorkItem[], stay: Stay): ReviewState {
  const own = ownReview(text.reviews, stay.cohortId);
  if (own?.outcome === 'returned') return { kind: 'returned', at: own.at, by: own.by, byCohort: true };
  const decisive = own ?? otherReview(text, work, stay);
  return decisive ? { kind: decisive.outcome, at: decisive.at, by: decisive.by } : unreviewed(text);
}

function otherReview(text: WritingItem, work: readonly WorkItem[], stay: Stay): InstructorReview | undefined {
  if (text.reviews.length === 0) return undefined;
  const ofNewer = work
    .flatMap((other) => (replaces(other, text) ? other.reviews : []))
    .filter(({ cohortIds }) => cohortIds.includes(stay.cohortId));
  // Only the cohort that set an own incident can review it, so no other waits for a second opinion.
  if (ofNewer.length === 0)
    return decidingReview(text, stay) ?? (isOwnIncident(text.incident) ? text.reviews.at(-1) : undefined);
  // Nobody can review a replaced version. So once the cohort reviews a newer one, the return that led to it counts, and
  // nothing that others say afterwards does.
  const earlier = text.reviews.filter(({ at }) => ofNewer.every((review) => at <= review.at));
  return earlier.findLast(({ outcome, cohortIds }) => outcome === 'returned' && cohortIds.length > 0) ?? earlier.at(-1);
}

const replaces = (other: WorkItem, text: WritingItem): other is WritingItem =>
  other.kind === text.kind && other.kata === text.kata && other.attempt?.id === text.attempt?.id && other.at > text.at;

/**
 * A text that its writer marked as needing work stays returned, because they owe a new version. An argument earns points
 * however they marked it, so it always waits.
 */
function unreviewed({ kind, review, reviews }: WritingItem): ReviewState {
  if (review.kind === 'accepted' && review.by.kind === 'writer')
    return { kind: 'waiting', for: 'instructor', selfAssessed: true };
  const waits =
    reviews.length > 0 ||
    review.kind === 'missed' ||
    (kind === 'argument' && review.kind === 'returned' && review.by.kind === 'writer');
  return waits ? { kind: 'waiting', for: 'instructor' } : review;
}
