/** Decides how much of the workbench a verdict has outdated. Pure. */
import type { SubmissionRow } from '#contract/job/submit.ts';
import type { AttemptRow } from '#server/history/attempts.ts';

interface Rendered {
  /** Newest first. */
  attempts: readonly Pick<AttemptRow, 'id' | 'state' | 'passed'>[];
  /** Whether the URL named a submission. */
  named: boolean;
}

/** Whether the page needs more than the new list of `submissions`, which is newest first. */
export function outdatesPage(
  { attempts: [attempt], named }: Rendered,
  submissions: readonly Pick<SubmissionRow, 'attempt' | 'outcome'>[],
): boolean {
  // Submitting takes the name out of the URL, and Next would go on answering for the old one.
  if (named) return true;
  // The start panel sums up an attempt that has ended, and the work may have opened another.
  if (attempt?.state.kind !== 'open' || submissions[0]?.attempt !== attempt.id) return true;
  return attempt.passed === null && submissions.some((one) => one.attempt === attempt.id && one.outcome === 'passed');
}
