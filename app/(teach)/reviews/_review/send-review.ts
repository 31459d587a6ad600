/** Sends a review to the server. */
import { submitReview } from '#server/review/actions.ts';
import type { ReviewGiven } from '#server/review/record-review.ts';
import { remarksOf, type ReviewDraft } from '#ui/prose/review/review-prose.ts';

export interface ReviewToSend {
  writing: string;
  outcome: 'accepted' | 'returned';
  draft: ReviewDraft;
  /** The latest review that the page shows. */
  seen: string | null;
  /** The revision of the draft being sent. */
  revision: number;
}

/** Resolves to the reason for a refusal, or to null once the review is recorded. */
export async function sendReview({ draft, ...review }: ReviewToSend): Promise<string | null> {
  const { marks, reasons } = draft;
  const given: ReviewGiven = { ...review, marks, remarks: remarksOf(draft), reasons };
  const answer = await submitReview(given);
  return answer.kind === 'refused' ? answer.message : null;
}
