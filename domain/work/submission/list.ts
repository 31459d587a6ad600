/** Searches a learner's submissions. Each search leaves out what the viewer may not see now. */
import { readShippedMaterial, type RuleWords } from '#content/kata-files/material.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import type { ReplayChoice, ReplayOrder } from '#contract/verdict/replay.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import { verdictSchema, violationsOf, type Counterexample, type Verdict } from '#contract/verdict/verdict.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { isUuid } from '#domain/uuid.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { seesWork } from '../access/content.ts';
import { unhidden } from '../access/hiding.ts';
import { isBeforeClock, listHidings, readUnhidden } from '../access/read-hidings.ts';
import type { Viewer } from '../access/reader.ts';
import { showsSteps } from '../access/verdicts.ts';
import { advanceColumn, leadColumn, listSummary, stepsColumn, type Gist } from './gist.ts';

const { sql, empty } = Prisma;

interface Listing {
  /** The viewer, unless it names another account. */
  owner?: string;
  kata?: string;
  attempt?: string;
  /** The last submission of the previous page. */
  before?: Pick<SubmissionRow, 'createdAt' | 'id'>;
  limit: number;
  /** Leaves out the work that `isBeforeClock`. */
  forWorkbench?: boolean;
}

type ListedRow = Omit<SubmissionRow, 'shown' | 'steps' | 'lesson' | 'summary'> & Gist;

/** Newest first. Reads no trace. */
export async function listSubmissions(
  viewer: Viewer,
  { owner = viewer.id, kata, attempt, before, limit, forWorkbench }: Listing,
): Promise<SubmissionRow[]> {
  if (attempt !== undefined && !isUuid(attempt)) return [];
  const isShared = seesWork(viewer, { attempt: sql`"attemptId"`, at: sql`"createdAt"`, owner });
  // Each mention of `verdict` unpacks it again, traces and all, so it is mentioned once, and only for the listed rows.
  const read = (isUnhidden: Prisma.Sql, column: Prisma.Sql) => viewer.database.$queryRaw<ListedRow[]>`
    select id, kata, language, "createdAt", state::text as state, outcome,
      coalesce(v.violations#>>'{0,invariant}', split_part(v.error, chr(10), 1), v.message, v.resource) as headline,
      coalesce(v.schedules, "schedulesExplored") as schedules,
      "attemptId" as attempt, by::text as by, "pastedPercent",
      exists (select from "Regrade" where "submissionId" = listed.id and "addedAt" is not null) as regraded,
      v.part, v.unfinished, v.stages, ${stepsColumn(sql`listed."attemptId"`)}, ${leadColumn},
      "gainedStep", ${advanceColumn}, ${column}
    from (
      select id, kata, language, "createdAt", state, outcome, verdict, "schedulesExplored", "attemptId", by, "pastedPercent",
        comparison, "gainedStep"
      from "Submission"
      where "accountId" = ${owner}::uuid and ${isShared}
        ${kata === undefined ? empty : sql`and kata = ${kata}`}
        ${attempt === undefined ? empty : sql`and "attemptId" = ${attempt}::uuid`}
        ${before ? sql`and ("createdAt", id) < (${before.createdAt}::timestamptz, ${before.id}::uuid)` : empty}
        and ${isUnhidden} ${forWorkbench ? sql`and not ${isBeforeClock}` : empty}
      order by "createdAt" desc, id desc
      limit ${limit}) as listed
    left join lateral jsonb_to_record(verdict) as v(
      violations jsonb, rules jsonb, stages jsonb, steps jsonb, unfinished boolean, part text,
      error text, message text, resource text, schedules int) on true
    order by "createdAt" desc, id desc`;
  const rows = await readUnhidden(viewer, read);
  const today = await rulesForUntitled(rows);
  return rows.map(({ part, unfinished, stages, steps, lead, gainedStep, advance, ...row }) => ({
    ...row,
    ...listSummary(
      { outcome: row.outcome, part, unfinished, stages, steps, lead, gainedStep, advance },
      today[row.kata],
    ),
  }));
}

/** One without a verdict comes first, because the page follows it, and so learns when the points are final. */
const outcomesInOrder = [null, 'passed', 'failed', 'crashed'];

/** An attempt's end may make several submissions at once. `submissions` are newest first. */
export function lastToShow<Row extends { createdAt: Date; outcome: string | null }>(
  submissions: readonly Row[],
): Row | undefined {
  const last = submissions.filter(({ createdAt }) => createdAt.getTime() === submissions[0]!.createdAt.getTime());
  return outcomesInOrder.flatMap((wanted) => last.filter(({ outcome }) => outcome === wanted))[0] ?? last[0];
}

/** The bonus rules that any of the viewer's passes broke. Tries leave them out, because they fail nothing. */
export async function listMissedBonuses(viewer: Viewer, kata: string): Promise<string[]> {
  const rows = await viewer.select<{ rule: string }[]>`
    select distinct jsonb_path_query(verdict, '$.bonusViolations[*].invariant') #>> '{}' as rule from "Submission"
    where "accountId" = ${viewer.id}::uuid and kata = ${kata} and outcome = 'passed'
      and ${unhidden(await listHidings(viewer), sql`kata`, sql`"attemptId"`)}
    order by rule`;
  return rows.map(({ rule }) => rule);
}

type ReplayRow = { kata: string; attempt: string; verdict: unknown; showsSteps: boolean };

/** The counterexample that the viewer asks to play again. Null unless their workbench may show its submission. */
export async function selectOptionalReplayOrder(
  viewer: Viewer,
  kata: string,
  { submission, rule, ofStep }: ReplayChoice,
): Promise<ReplayOrder | null> {
  const read = (isUnhidden: Prisma.Sql, column: Prisma.Sql) => viewer.select<ReplayRow[]>`
    select kata, "attemptId" as attempt, verdict, ${showsSteps(sql`"attemptId"`)} as "showsSteps", ${column}
    from "Submission"
    where id = ${submission}::uuid and "accountId" = ${viewer.id}::uuid and kata = ${kata}
      and ${isUnhidden} and not ${isBeforeClock}`;
  const [row] = await readUnhidden(viewer, read);
  const verdict = verdictSchema.safeParse(row?.verdict).data;
  const counterexample = verdict && findCounterexample(ofStep && row?.showsSteps ? asLesson(verdict) : verdict, rule);
  if (!verdict || !counterexample) return null;
  const { seed, schedule } = counterexample;
  return { seed: verdict.seed, part: verdict.part, replay: { seed, schedule, invariant: rule } };
}

function findCounterexample(verdict: Verdict, rule: string | undefined): Counterexample | undefined {
  if (rule === undefined) return verdict.kind === 'crashed' ? verdict.counterexample : undefined;
  return violationsOf(verdict).find(({ invariant }) => invariant === rule)?.counterexample;
}

/** Older verdicts on our katas store no headlines. Reads today's rules, by kata, only for the `gists` that need them. */
export async function rulesForUntitled(
  gists: readonly (Omit<Gist, 'outcome'> & { kata: string })[],
): Promise<Record<string, readonly RuleWords[] | undefined>> {
  const untitled = gists.filter(
    ({ kata, lead, unfinished }) => lead && !lead.headline && !unfinished && publicKatas.find(kata),
  );
  const katas = [...new Set(untitled.map(({ kata }) => kata))];
  return Object.fromEntries(
    await Promise.all(katas.map(async (kata) => [kata, (await readShippedMaterial(kata)).rules] as const)),
  );
}
