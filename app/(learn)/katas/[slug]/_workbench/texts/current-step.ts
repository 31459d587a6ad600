/** Which step the task pane shows. Pure. */
import type { SubmissionRow } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';

type Row = Pick<SubmissionRow, 'attempt' | 'language' | 'outcome' | 'steps'>;

/**
 * The index of the first of `count` steps that this attempt's code in this language does not pass, or `count` if it
 * passes all. `submissions` are newest first. One that ran no step, such as a syntax error, moves nothing.
 */
export function currentStepOf(
  submissions: readonly Row[],
  attempt: string | undefined,
  language: Language,
  count: number,
): number {
  const last = submissions.find(
    (one) => one.attempt === attempt && one.language === language && (one.outcome === 'passed' || one.steps),
  );
  if (!last) return 0;
  // An own kata's steps may have changed since.
  return last.steps ? Math.min(last.steps.passed, count - 1) : count;
}
