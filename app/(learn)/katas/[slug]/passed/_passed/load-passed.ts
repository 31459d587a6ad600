/** Loads the data for the page after a pass. Server only. */
import type { Kata } from '../../../../../../content/kata.ts';
import type { SubmissionRecord } from '../../../../../../content/standing/standing-record.ts';
import type { Language } from '../../../../../../contract/languages.ts';
import type { Verdict } from '../../../../../../contract/verdict.ts';
import type { Actor } from '../../../../../_server/account/actor.ts';
import { listAttempts, type AttemptRow } from '../../../../../_server/attempt/history.ts';
import { selectSolutions, type KataSolution, type RefusedSolutions } from '../../../../../_server/solution/queries.ts';
import { selectProgress, type Progress } from '../../../../../_server/standing/progress.ts';
import { selectOptionalSubmission } from '../../../../../_server/submission/queries.ts';
import { attemptsMax } from '../../result.ts';

export interface Passed {
  kind: 'shown';
  /** The latest one. */
  pass: SubmissionRecord;
  verdict: Verdict & { kind: 'passed' };
  own: { source: string; language: Language };
  /** This kata's attempts, newest first. */
  attempts: readonly AttemptRow[];
  solutions: readonly KataSolution[];
  progress: Progress;
}

export async function loadPassed(actor: Actor, kata: Kata): Promise<Passed | RefusedSolutions> {
  const seen = await selectSolutions(actor, kata);
  if (seen.kind !== 'shown') return seen;
  const [submission, attempts, progress] = await Promise.all([
    selectOptionalSubmission(actor, seen.pass.id),
    listAttempts(actor, { kata: kata.slug, limit: attemptsMax }),
    selectProgress(actor),
  ]);
  if (submission?.state.kind === 'done' && submission.state.verdict.kind === 'passed') {
    const { source, language } = submission;
    return { ...seen, verdict: submission.state.verdict, own: { source, language }, attempts, progress };
  }
  // An attempt from memory that has just begun in another tab hides the pass.
  const again = await selectSolutions(actor, kata);
  if (again.kind === 'shown') throw new Error(`cannot read the passing submission ${seen.pass.id}`);
  return again;
}
