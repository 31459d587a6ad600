/** Why a grade may still rise although the learner owes nothing for it. No export gives such a figure. Pure. */
import type { SubmissionItem } from '../standing/work.ts';

export type Pending =
  /** A submission waits for the judge. */
  | 'verdict'
  /** The judge ended with an internal error. */
  | 'our-error'
  /** The exam's attempt runs, or waits for the worker that submits its last draft. */
  | 'attempt'
  /** The exam has begun, and this learner can still sit it. */
  | 'window'
  /** Neither the learner's window nor the usual one has opened. */
  | 'exam-ahead';

export const isUnjudged = ({ outcome }: SubmissionItem): boolean =>
  outcome === 'queued' || outcome === 'running' || outcome === 'internal-error';

/** Our error comes first, because it may need somebody to act. */
export function pendingAmong(submissions: readonly SubmissionItem[]): Pending | undefined {
  if (submissions.some(({ outcome }) => outcome === 'internal-error')) return 'our-error';
  return submissions.some(isUnjudged) ? 'verdict' : undefined;
}
