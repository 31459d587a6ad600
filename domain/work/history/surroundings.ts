/** The context of one submission in its learner's history. */
import { findRule } from '#content/kata-files/material.ts';
import { titleFromId } from '#content/words/verdict-titles.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import { shownOutcome, type ShownOutcome } from '#contract/verdict/shown-outcome.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { readMaterialBySlug } from '#domain/kata/read-material.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import type { Gist } from '../submission/gist.ts';
import { listSubmissions } from '../submission/list.ts';
import type { SubmissionDetail } from '../submission/submission.ts';

export type Surroundings = {
  /** The other submissions for the same kata, newest first. */
  others: SubmissionRow[];
  /** The one right before it; null for the first. */
  previous: string | null;
  /** The hints that were open in its attempt when it was submitted. */
  hintsBefore: number;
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

/** Enough to choose from. */
const othersMax = 200;

export async function selectSurroundings(viewer: Viewer, submission: Seen<SubmissionDetail>): Promise<Surroundings> {
  const { id, owner, kata, createdAt, attempt } = submission;
  const [rows, hintsBefore, regraded] = await Promise.all([
    listSubmissions(viewer, { owner, kata, limit: othersMax }),
    viewer.database.hintUse.count({ where: { attemptId: attempt.id, openedAt: { lte: createdAt } } }),
    selectRegraded(viewer, submission),
  ]);
  const others = rows.filter((row) => row.id !== id);
  const earlier = others.find(
    (row) => row.createdAt < createdAt || (row.createdAt.getTime() === createdAt.getTime() && row.id < id),
  );
  return { others, previous: earlier?.id ?? null, hintsBefore, regraded };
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

async function selectRegraded({ database }: Viewer, submission: SubmissionDetail): Promise<Regraded | null> {
  const { id, kata, language, state } = submission;
  const [earlier] = await database.$queryRaw<EarlierRow[]>`
    select "addedAt" as at, verdict->>'kind' as kind, verdict->'unfinished' as unfinished, verdict->'stages' as stages,
      verdict->>'suite' as suite, (verdict->>'version')::int as version,
      jsonb_path_query_array(verdict, '$.violations[*] ? (@.bonus == false).invariant') as rules,
      coalesce(split_part(verdict->>'error', chr(10), 1), verdict->>'message', verdict->>'resource', '') as ending
    from (select "addedAt", "earlierVerdict" as verdict from "Regrade" where "submissionId" = ${id}::uuid and "addedAt" is not null) as earlier`;
  if (earlier === undefined) return null;
  const { at, kind, suite, version, unfinished, stages, rules, ending } = earlier;
  const verdict = state.kind === 'done' ? state.verdict : null;
  const got = verdict?.kind === 'passed' ? 'pass' : verdict?.suite === suite ? 'stages' : 'verdict';
  if (unfinished)
    return { at, got, outcome: shownOutcome({ kind, unfinished, stages: stages ?? undefined }), said: '' };
  const material = await readMaterialBySlug(database, kata, version);
  const titles = rules.map((rule) =>
    withoutTypesetting(findRule(material, rule, language)?.title ?? titleFromId(rule)),
  );
  return { at, got, outcome: kind, said: titles.map((one) => `“${one.replaceAll('`', '')}”`).join(', ') || ending };
}
