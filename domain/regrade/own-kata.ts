/**
 * Regrades a cohort's own kata. A worker judges its failures again, and the site then shows and applies the results.
 * Checks no policy.
 */
import type { Language } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';
import { versionFor } from '../kata/own-rows.ts';
import { isStrictFailure } from '../work/standing/verdicts.ts';
import { applyVerdicts } from './apply.ts';
import type { Gain } from './gain.ts';
import { type PointEffect, pointEffects, readGraded } from './point-effects.ts';
import { readWaiting } from './waiting.ts';

/**
 * The kata's submissions that did not pass, each with the version that would judge it today. A kata with its own starter
 * is still scored strictly, so its failures have nothing to gain from that alone.
 */
const failuresOf = (slug: string): Prisma.Sql => Prisma.sql`
  select s.id, s.language, s.outcome, s."createdAt", s.verdict, s."rejudgeAt", ${versionFor(Prisma.sql`a.contract`)} as today,
    ${isStrictFailure} and k.listing->'starters' is null as "isStrict"
  from "OwnKata" k join "Submission" s on s.kata = k.slug join "Attempt" a on a.id = s."attemptId"
  where k.slug = ${slug} and s.state = 'done' and s.outcome <> 'passed'`;

/**
 * Each version judges a submission once. An internal error is filed under its task instead, so that the task moves on,
 * and the next one tries again.
 */
export const regradeMark = (task: string, { kind, version }: Verdict): string =>
  kind === 'internal-error' ? `task ${task}` : `version ${version}`;

export interface FailureLeft {
  id: string;
  language: Language;
  version: number;
  /** Whether the workers will try it again by themselves. */
  isRetried: boolean;
}

/** What the regrade `task` has yet to judge, oldest first. A strict failure needs no new version for that. */
export const listFailuresLeft = (reading: Reading, slug: string, task: string): Promise<FailureLeft[]> =>
  reading.$queryRaw<FailureLeft[]>`
    select f.id, f.language, f.today as version, f."rejudgeAt" is not null as "isRetried"
    from (${failuresOf(slug)}) as f left join "Regrade" r on r."submissionId" = f.id
    where r.suite is distinct from 'task ' || ${task}::text and (
      (f."isStrict" and r."sharesCompared" is not true)
      or ((f.outcome = 'internal-error' or (f.verdict->>'version')::int is distinct from f.today)
        and r.suite is distinct from 'version ' || f.today))
    order by f."createdAt", f.id`;

/** How many submissions got an internal error in the regrade `task`. */
export const countUnjudged = (database: PrismaClient, task: string): Promise<number> =>
  database.regrade.count({ where: { suite: `task ${task}` } });

/** An earlier version's result is left out, because its author has replaced that version. */
async function listRejudged(reading: Reading, slug: string): Promise<string[]> {
  const rows = await reading.$queryRaw<{ id: string }[]>`
    select f.id from (${failuresOf(slug)}) as f join "Regrade" r on r."submissionId" = f.id
    where r.pass is not null and r.suite = 'version ' || f.today`;
  return rows.map(({ id }) => id);
}

export interface RegradePreview {
  /** How many submissions would get a pass, a failure in place of an internal error, or more stages. */
  counts: Record<Gain, number>;
  /** By learner. */
  points: PointEffect[];
}

/** What `applyRegrade` would change now. */
export async function previewRegrade(database: PrismaClient, slug: string): Promise<RegradePreview> {
  const waiting = await readWaiting(database, await listRejudged(database, slug));
  const counts = { pass: 0, settled: 0, stages: 0 };
  for (const { gain } of waiting) counts[gain] += 1;
  return { counts, points: waiting.length === 0 ? [] : pointEffects(await readGraded(database, waiting), waiting) };
}

/** Counts what it replaced. It never removes a pass or lowers points. `by` is the instructor's account id. */
export const applyRegrade = async (database: PrismaClient, slug: string, by: string): Promise<Record<Gain, number>> =>
  applyVerdicts(database, await listRejudged(database, slug), by);
