/** Loads the data for the page after a pass. Server only. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { selectLastLanguage } from '#domain/work/attempt/detail.ts';
import { listAttempts, type AttemptRow } from '#domain/work/history/attempts.ts';
import { isCleanRun, listMistakes, withPictures, type PicturedMistake } from '#domain/work/submission/mistakes.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectPracticeWork } from '#server/work/attempt/kata-texts.ts';
import { keptPasses, needsNoPass } from '#server/work/solution/policy.ts';
import {
  selectSolutions,
  type KataSolution,
  type RefusedSolutions,
  type RuleInTheWild,
  type SeenSolutions,
} from '#server/work/solution/queries.ts';
import { selectProgress, type Progress } from '#server/work/standing/progress.ts';
import { selectOptionalSentence, type OwnSentence } from '#server/work/writing/own-sentence.ts';
import { attemptsMax } from '../../_workbench/props/result.ts';

/** The kata's solutions, and the reader's own code: their latest whole pass, or else their practice. */
export interface Compared {
  solutions: readonly KataSolution[];
  own: string | null;
  /** The reader's. */
  language: Language;
  /** Without a whole pass, the reader needs whole files, and every link repeats their request. */
  unpassed: boolean;
}

/** What a reader gets before any pass: an instructor, or a learner who has asked. */
export interface Unpassed {
  kind: 'unpassed';
  teaches: boolean;
  compared: Compared;
}

export interface Passed {
  kind: 'shown';
  /** The latest one, which may cover only a part of the kata. */
  pass: SubmissionItem;
  verdict: Verdict & { kind: 'passed' };
  /** This kata's attempts, newest first. */
  attempts: readonly AttemptRow[];
  /** A pass of a part opens no solutions by itself. */
  compared: Compared | 'on-request' | 'not-passed';
  /** The mistakes on the way to the pass. */
  beaten: { count: number; pictured: readonly PicturedMistake[]; isClean: boolean };
  sentence: OwnSentence | null;
  /** Empty while the solutions are closed. */
  wild: readonly RuleInTheWild[];
  progress: Progress;
}

/** `asked`: the address asks for the solutions. */
export async function loadPassed(
  actor: Actor,
  kata: Kata,
  asked: boolean,
): Promise<Passed | Unpassed | RefusedSolutions> {
  const [seen, progress] = await Promise.all([selectSolutions(actor, kata, { asked }), selectProgress(actor)]);
  if (seen.kind === 'attempt-open' || seen.kind === 'exam') return seen;
  const pass = keptPasses(kata.slug, progress.read.work).at(-1);
  if (pass === undefined) {
    if (seen.kind !== 'shown') return seen;
    const teaches = kata.own ? kata.own.access === 'staff' : needsNoPass(await listOwnMemberships(actor.id));
    return { kind: 'unpassed', teaches, compared: await compare(actor, kata, seen, progress) };
  }
  const [latest, attempts, sentence, compared, mistakes] = await Promise.all([
    selectOptionalSubmission(asViewer(actor), pass.id),
    listAttempts(asViewer(actor), { kata: kata.slug, limit: attemptsMax }),
    selectOptionalSentence(actor, kata.slug),
    seen.kind === 'shown' ? compare(actor, kata, seen, progress) : seen.kind,
    listMistakes(asViewer(actor), pass.attempt.id, progress.read.work),
  ]);
  if (latest?.state.kind === 'done' && latest.state.verdict.kind === 'passed') {
    const wild = seen.kind === 'shown' ? seen.wild : [];
    const isClean = mistakes.length === 0 && isCleanRun(pass.attempt.id, progress.read.work);
    const beaten = { count: mistakes.length, pictured: await withPictures(asViewer(actor), mistakes), isClean };
    return { kind: 'shown', pass, verdict: latest.state.verdict, attempts, compared, beaten, sentence, wild, progress };
  }
  // An attempt from memory that has just begun in another tab hides the pass.
  const again = await selectSolutions(actor, kata);
  if (again.kind !== 'attempt-open' && again.kind !== 'exam')
    throw new Error(`cannot read the passing submission ${pass.id}`);
  return again;
}

async function compare(
  actor: Actor,
  kata: Kata,
  { solutions, pass }: SeenSolutions & { kind: 'shown' },
  { read }: Progress,
): Promise<Compared> {
  if (pass) {
    const submission = await selectOptionalSubmission(asViewer(actor), pass.id);
    return { solutions, own: submission?.source ?? null, language: pass.language, unpassed: false };
  }
  const language = (await selectLastLanguage(asViewer(actor), kata)) ?? kata.languages[0]!;
  const hasBegun = read.attempts.some((attempt) => attempt.kata === kata.slug);
  const work = hasBegun ? await selectPracticeWork(actor, kata.slug) : null;
  return { solutions, own: work?.sources[language] ?? null, language, unpassed: true };
}
