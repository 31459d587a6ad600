/** Says how an incident's last attempt ended and where to find its text. Pure. */
import { leastWordsForReview } from '#content/katas/outage-postmortem/findings.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import type { WritingRow } from '#domain/work/writing/versions.ts';

/** `see` is the path of the submitted analysis or, if there is none, of the attempt with its drafts. */
export function howItEnded(
  { id, state }: Pick<AttemptRow, 'id' | 'state'>,
  submitted: Pick<WritingRow, 'id' | 'state' | 'words'> | null,
): { sentence: string; see: string } {
  if (submitted !== null) return { sentence: submittedSentence(submitted), see: `/writings/${submitted.id}` };
  const sentence =
    state.kind === 'ended' && state.end === 'abandoned'
      ? 'It ended without a submission. Practice continues from your text.'
      : 'Time ran out. Your text was empty or couldn’t be submitted. Any saved versions are in your history.';
  return { sentence, see: `/attempts/${id}` };
}

/** Released versions reviewed no unfinished analysis, however long. */
export const notReviewedSentence = (words: number): string =>
  `Your analysis ${words < leastWordsForReview ? `has fewer than ${leastWordsForReview} words` : 'was unfinished'}, so it’s saved but can’t be accepted.`;

function submittedSentence({ state, words }: Pick<WritingRow, 'state' | 'words'>): string {
  switch (state.kind) {
    case 'incomplete':
      return `Time ran out. ${notReviewedSentence(words)}`;
    case 'waiting':
      return 'Submitted, but not checked yet.';
    case 'missed':
      return 'Not accepted.';
    case 'accepted':
      return 'Accepted.';
    case 'returned':
      return 'It needs another try. You can revise and resubmit it.';
  }
}
