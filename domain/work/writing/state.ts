/** A writing's reviews, and the state that follows from them. Pure. */
import { z } from 'zod';
import type { Marks } from '#content/prose/rubric.ts';
import { isStandingReturn } from '#content/standing/cohort-count.ts';
import { remarkLengthMax } from '#contract/teaching/review-limits.ts';
import { grouped } from '#contract/text/counted.ts';
import type { Miss } from '#prisma/generated/client.ts';

export type ReviewSummary = {
  id: string;
  outcome: 'accepted' | 'returned';
  selfAssessed: boolean;
  /** The cohorts whose points it decides. */
  cohortIds: readonly string[];
  /** The reviewer, or the writer if self-assessed. */
  by: string;
  reasons: string;
  at: Date;
};

export type WritingState<Review = ReviewSummary> =
  /** The deadline submitted it before its structure was valid. It is kept, but not reviewed. */
  | { kind: 'incomplete' }
  | { kind: 'waiting' }
  /** Only a reviewer could accept this analysis, and it has none. No revision can change that. */
  | { kind: 'missed'; why: Miss }
  | { kind: 'accepted'; review: Review }
  | { kind: 'returned'; review: Review };

type Decided = Pick<ReviewSummary, 'id' | 'outcome' | 'selfAssessed' | 'at'>;

/** The state by the latest review, as the writer's own standing counts it. `reviews` may be in any order. */
export function writingState<Review extends Decided>(
  complete: boolean,
  reviews: readonly Review[],
): WritingState<Review> {
  if (!complete) return { kind: 'incomplete' };
  const review = reviews.reduce<Review | null>(
    (latest, each) => (latest === null || isLater(each, latest) ? each : latest),
    null,
  );
  return review === null ? { kind: 'waiting' } : { kind: review.outcome, review };
}

/**
 * What the writer sees and may do. A return by one of the text's cohorts stands whoever else accepts it, because that
 * cohort's points need a new version. `reviews` is oldest first.
 */
export function writersState(
  complete: boolean,
  reviews: readonly ReviewSummary[],
  cohortIds: readonly string[],
): WritingState {
  const review = reviews.findLast((each) => isStandingReturn(each, reviews, cohortIds));
  return review ? { kind: 'returned', review } : writingState(complete, reviews);
}

/** A miss ends the wait unless a cohort reviews the text, because a reviewer has the last word. */
export const withMiss = <Review>(
  state: WritingState<Review>,
  miss: Miss | null,
  hasReviewer: boolean,
): WritingState<Review> =>
  state.kind === 'waiting' && miss !== null && !hasReviewer ? { kind: 'missed', why: miss } : state;

/** The writer's own acceptance, which an instructor's return cannot take from their standing. */
export const selfAcceptance = <Review extends Decided>(reviews: readonly Review[]): Review | undefined =>
  reviews.find(({ selfAssessed, outcome }) => selfAssessed && outcome === 'accepted');

/** Ids ascend in creation order, so they break ties within a millisecond. */
const isLater = (one: Decided, other: Decided): boolean =>
  one.at.getTime() === other.at.getTime() ? one.id > other.id : one.at > other.at;

/** What has happened to a text since a page showed it. */
export type ChangeSince = { why: 'replaced' } | { why: 'reviewed'; by: string; outcome: 'accepted' | 'returned' };

/**
 * Null if `seen` is still its latest review, and it is still the newest version in some of the reviewer's cohorts, which
 * are `cohortIds`. `reviews` is oldest first.
 */
export function changeSince(
  { reviews, cohortIds }: { reviews: readonly ReviewSummary[]; cohortIds: readonly string[] },
  seen: string | null,
): ChangeSince | null {
  if (cohortIds.length === 0) return { why: 'replaced' };
  const latest = reviews.at(-1);
  return latest === undefined || latest.id === seen
    ? null
    : { why: 'reviewed', by: latest.by, outcome: latest.outcome };
}

/** Keyed by rubric line. The key `''` holds a remark on the whole text. */
export const remarksSchema = z
  .array(
    z.object({
      line: z.string().max(100),
      text: z.string().max(remarkLengthMax, `A remark must be ${grouped(remarkLengthMax)} characters or fewer.`),
    }),
  )
  .max(50);

export type Remarks = z.infer<typeof remarksSchema>;

export type ReviewDetail = ReviewSummary & { marks: Marks; remarks: Remarks };
