/** Earlier reviews of this version and of the versions it revises. */
import { Check, RotateCcw } from 'lucide-react';
import type { Marks, Rubric } from '#content/prose/rubric.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { ReviewDetail } from '#domain/work/writing/state.ts';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';

export type EarlierReview = ReviewDetail & {
  /** The version that was reviewed. */
  of: 'this' | 'earlier';
};

interface EarlierReviewsProps {
  reviews: readonly EarlierReview[];
  rubric: Rubric;
  /** The marks of the review in progress. */
  marks: Marks;
}

export function EarlierReviews({ reviews, rubric, marks }: EarlierReviewsProps) {
  if (reviews.length === 0) return null;
  return (
    <>
      <h3 className="quiet-h">Earlier reviews</h3>
      <ol className="earlier-reviews">
        {reviews.map((review) => (
          <li key={review.id}>
            <Status
              tone={review.outcome === 'accepted' ? 'held' : 'caution'}
              glyph={review.outcome === 'accepted' ? Check : RotateCcw}
              small
            >
              {review.outcome === 'accepted' ? 'Accepted' : 'Returned'}
              {review.of === 'earlier' && ' (previous version)'}
            </Status>
            <span className="block text-12 text-ink-3">
              <bdi>{visibleText(review.by)}</bdi>
              {review.selfAssessed && ', self-assessed'}, <Moment ms={review.at.getTime()} />
            </span>
            {review.reasons.trim() !== '' && (
              <p className="mt-1 text-13 wrap-anywhere whitespace-pre-line" dir="auto">
                {visibleText(review.reasons)}
              </p>
            )}
            {review.of === 'earlier' &&
              review.remarks.map(({ text }, index) => (
                <p key={index} className="mt-1 text-13 wrap-anywhere whitespace-pre-line" dir="auto">
                  {visibleText(text)}
                </p>
              ))}
            {review.of === 'this' && <Difference rubric={rubric} theirs={review.marks} mine={marks} />}
          </li>
        ))}
      </ol>
    </>
  );
}

function Difference({ rubric: { lines }, theirs, mine }: { rubric: Rubric; theirs: Marks; mine: Marks }) {
  const both = lines.filter(({ id }) => theirs[id] !== undefined && mine[id] !== undefined);
  if (both.length === 0) return null;
  const differ = both.filter(({ id }) => theirs[id] !== mine[id]).length;
  return (
    <p className="mt-1 text-13 text-ink-2">
      You disagree on {differ} of {counted(both.length, 'line')} you both marked.
    </p>
  );
}
