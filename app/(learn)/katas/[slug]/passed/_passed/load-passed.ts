/** Loads the data for the page after a pass. Server only. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { listAttempts, type AttemptRow } from '#server/history/attempts.ts';
import type { Actor } from '#server/session/actor.ts';
import { passesOf } from '#server/solution/policy.ts';
import {
  selectSolutions,
  type KataSolution,
  type RefusedSolutions,
  type RuleInTheWild,
} from '#server/solution/queries.ts';
import { selectProgress, type Progress } from '#server/standing/progress.ts';
import { selectOptionalSubmission } from '#server/submission/queries.ts';
import { attemptsMax } from '../../_workbench/props/result.ts';

/** The kata's solutions, and the reader's latest whole pass. An instructor may have none. */
export interface Compared {
  solutions: readonly KataSolution[];
  own: { source: string; language: Language } | null;
}

/** What an instructor gets before any pass of their own. */
interface Taught {
  kind: 'taught';
  compared: Compared;
}

export interface Passed {
  kind: 'shown';
  /** The latest one, which may cover only a part of the kata. */
  pass: SubmissionItem;
  verdict: Verdict & { kind: 'passed' };
  /** This kata's attempts, newest first. */
  attempts: readonly AttemptRow[];
  /** Null while the solutions are closed. */
  compared: Compared | null;
  /** Empty before a whole pass. */
  wild: readonly RuleInTheWild[];
  progress: Progress;
}

export async function loadPassed(actor: Actor, kata: Kata): Promise<Passed | Taught | RefusedSolutions> {
  const [seen, progress] = await Promise.all([selectSolutions(actor, kata), selectProgress(actor)]);
  if (seen.kind === 'attempt-open' || seen.kind === 'exam') return seen;
  const pass = passesOf(kata.slug, progress.read.work).at(-1);
  if (pass === undefined)
    return seen.kind === 'shown' ? { kind: 'taught', compared: { solutions: seen.solutions, own: null } } : seen;
  const [latest, attempts] = await Promise.all([
    selectOptionalSubmission(actor, pass.id),
    listAttempts(actor, { kata: kata.slug, limit: attemptsMax }),
  ]);
  const wholePass = seen.kind === 'shown' ? seen.pass : null;
  const whole = wholePass && wholePass.id !== pass.id ? await selectOptionalSubmission(actor, wholePass.id) : latest;
  if (whole && latest?.state.kind === 'done' && latest.state.verdict.kind === 'passed') {
    const own = wholePass && { source: whole.source, language: whole.language };
    const compared = seen.kind === 'shown' ? { solutions: seen.solutions, own } : null;
    const wild = seen.kind === 'shown' ? seen.wild : [];
    return { kind: 'shown', pass, verdict: latest.state.verdict, attempts, compared, wild, progress };
  }
  // An attempt from memory that has just begun in another tab hides the pass.
  const again = await selectSolutions(actor, kata);
  if (again.kind !== 'attempt-open' && again.kind !== 'exam')
    throw new Error(`cannot read the passing submission ${pass.id}`);
  return again;
}
