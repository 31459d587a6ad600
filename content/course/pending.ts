/** Why a grade may still change although the learner owes nothing for it, and whether that holds its figure back. Pure. */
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

interface Figure {
  points: number;
  pending?: Pending | undefined;
  exam?: { standsUntilResit?: true | undefined } | undefined;
}

/**
 * Whether an exam has no figure to export yet. An earlier sitting's points stand until the resit is judged, but a 0
 * waits for it. Homework can always rise, and released programs expect its figure.
 */
export const lacksFigure = ({ points, pending, exam }: Figure): boolean =>
  exam !== undefined && pending !== undefined && !(exam.standsUntilResit && points > 0);
