/** The context of one submission in its learner's history. */
import { findRule } from '#content/kata-files/material.ts';
import { titleFromId } from '#content/words/verdict-titles.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { examKindOf, type ExamKind } from '#contract/teaching/exam-kind.ts';
import { type ShownOutcome, shownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Gist } from '#domain/work/submission/gist.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listSubmissions, type SubmissionDetail, type SubmissionRow } from '#server/work/submission/queries.ts';
import { readVerdictMaterial } from '#server/work/submission/rule-titles.ts';

export type Surroundings = {
  /** The other submissions for the same kata, newest first. */
  others: SubmissionRow[];
  /** The one right before it; null for the first. */
  previous: string | null;
  /** The hints that were open in its attempt when it was submitted. */
  hintsBefore: number;
  /** Milliseconds, granted minutes included; null in practice. */
  limitMs: number | null;
  examKind?: ExamKind;
  /** Set if a regrade replaced its verdict. `outcome` and `said` come from the older verdict. */
  regraded: Regraded | null;
};

export interface Regraded {
  at: Date;
  /** What it has now: a pass, another verdict, or the same verdict with today's stages. */
  got: 'pass' | 'verdict' | 'stages';
  outcome: ShownOutcome;
  /** The titles of the rules that the verdict reported as broken, worst first, or its error message. */
  said: string;
}

/** The verdict that a regrade replaced. `rules` are ids. */
type EarlierRow = Pick<Gist, 'unfinished' | 'stages'> & {
  at: Date;
  kind: Verdict['kind'];
  suite: string;
  version: number | null;
  rules: string[];
  ending: string;
};

/** Enough to choose from. */
const othersMax = 200;

/** `submission`: one that this actor may see now. */
export async function selectSurroundings(actor: Actor, submission: SubmissionDetail): Promise<Surroundings> {
  const { id, owner, kata, createdAt } = submission;
  const attemptId = submission.attempt.id;
  const [rows, hintsBefore, attempt, [regraded]] = await Promise.all([
    listSubmissions(actor, { owner, kata, limit: othersMax }),
    database().hintUse.count({ where: { attemptId, openedAt: { lte: createdAt } } }),
    database().attempt.findUniqueOrThrow({ where: { id: attemptId } }),
    database().$queryRaw<EarlierRow[]>`
      select "addedAt" as at, verdict->>'kind' as kind, verdict->'unfinished' as unfinished, verdict->'stages' as stages,
        verdict->>'suite' as suite, (verdict->>'version')::int as version,
        jsonb_path_query_array(verdict, '$.violations[*] ? (@.bonus == false).invariant') as rules,
        coalesce(split_part(verdict->>'error', chr(10), 1), verdict->>'message', verdict->>'resource', '') as ending
      from (select "addedAt", "earlierVerdict" as verdict from "Regrade" where "submissionId" = ${id}::uuid and "addedAt" is not null) as earlier`,
  ]);
  const others = rows.filter((row) => row.id !== id);
  const earlier = others.find(
    (row) => row.createdAt < createdAt || (row.createdAt.getTime() === createdAt.getTime() && row.id < id),
  );
  const { startedAt, deadlineAt } = attempt;
  return {
    others,
    previous: earlier?.id ?? null,
    hintsBefore,
    examKind: examKindOf(attempt),
    limitMs: deadlineAt && deadlineAt.getTime() - startedAt.getTime(),
    regraded: regraded ? await regradedOf(submission, regraded) : null,
  };
}

async function regradedOf(
  { kata, language, state }: SubmissionDetail,
  { at, kind, suite, version, unfinished, stages, rules, ending }: EarlierRow,
): Promise<Regraded> {
  const verdict = state.kind === 'done' ? state.verdict : null;
  const got = verdict?.kind === 'passed' ? 'pass' : verdict?.suite === suite ? 'stages' : 'verdict';
  if (unfinished)
    return { at, got, outcome: shownOutcome({ kind, unfinished, stages: stages ?? undefined }), said: '' };
  const material = await readVerdictMaterial(kata, version);
  const titles = rules.map((rule) =>
    withoutTypesetting(findRule(material, rule, language)?.title ?? titleFromId(rule)),
  );
  return { at, got, outcome: kind, said: titles.map((one) => `“${one.replaceAll('`', '')}”`).join(', ') || ending };
}
