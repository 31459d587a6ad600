/** Says in a few words why evidence counts or doesn't. Pure. */
import type { Evidence, WhyNot } from '#content/standing/standing.ts';
import type { ReviewState, SubmissionItem } from '#content/standing/work.ts';
import { stepsPassedText } from '#contract/verdict/steps.ts';

const reasons: Record<WhyNot, string> = {
  practice: 'in practice',
  overtime: 'in overtime',
  'given-up': 'ended early',
  'not-passed': 'not passed',
  'being-judged': 'being judged',
  'our-fault': 'judge error, no verdict yet',
  'no-argument': 'no argument',
  'argument-in-overtime': 'argument in overtime',
  'argument-too-short': 'argument under 50 words',
  incomplete: 'not finished in time',
  missed: 'not accepted',
  returned: 'needs another try',
  'same-incident': 'same incident as another analysis',
  'not-written': 'Not written yet',
};

/** Null if it counts or awaits review. */
export function reasonWords({
  counting,
  submission,
}: Pick<Evidence, 'counting'> & { submission?: Pick<SubmissionItem, 'unfinished' | 'steps'> }): string | null {
  if (counting.kind !== 'does-not-count') return null;
  if (counting.why === 'not-passed' && submission?.steps) return stepsPassedText(submission.steps);
  return counting.why === 'not-passed' && submission?.unfinished ? 'unfinished' : reasons[counting.why];
}

export interface ReviewWords {
  /** The text before the date. */
  before: string;
  /** Null if there is no date to show. */
  at: Date | null;
  /** The text after the date. */
  after: string;
}

/**
 * "Accepted 14 Nov by A. Okonkwo", in three parts, so that the date can be shown in the reader's time zone.
 * `submittedAt` is the date to show while it awaits review.
 */
export function reviewWords(review: ReviewState, submittedAt: Date): ReviewWords {
  switch (review.kind) {
    case 'incomplete':
      return { before: 'Not finished in time', at: submittedAt, after: '' };
    case 'missed':
      return { before: 'Not accepted', at: submittedAt, after: '' };
    case 'waiting':
      return review.for === 'instructor'
        ? { before: 'Awaiting review since', at: submittedAt, after: '' }
        : { before: 'Ready to check since', at: submittedAt, after: '' };
    case 'accepted':
      return review.by.kind === 'writer'
        ? {
            before: 'Self-checked and accepted',
            at: review.at,
            after: review.alsoReturned ? ', but an instructor asks for another try' : '',
          }
        : { before: 'Accepted', at: review.at, after: ` by ${review.by.name}` };
    case 'returned':
      return review.by.kind === 'writer'
        ? { before: 'Self-checked', at: review.at, after: ', needs another try' }
        : { before: 'Reviewed', at: review.at, after: ` by ${review.by.name}, needs another try` };
  }
}
