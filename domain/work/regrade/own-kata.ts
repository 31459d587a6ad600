/** Regrades a cohort's own kata. A worker judges its failures again, and its staff then see and apply the results. */
import type { Language } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { versionFor } from '#domain/kata/own-rows.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { unrestricted, type CohortReader, type Unrestricted } from '../access/reader.ts';
import { isStrictFailure } from '../standing/verdicts.ts';
import { countGains, type Gain } from './gain.ts';
import { applyVerdicts, pointEffects, readGraded, readWaiting, type PointEffect } from './waiting.ts';

/**
 * The kata's submissions that did not pass, each with the version that would judge it today. A kata with its own starter
 * is still scored strictly, so its failures have nothing to gain from that alone.
 */
const failures = (slug: string): Prisma.Sql => Prisma.sql`
  select s.id, s.language, s.outcome, s."createdAt", s.verdict, s."rejudgeAt", ${versionFor(Prisma.sql`a.contract`)} as today,
    k."cohortId", ${isStrictFailure} and k.listing->'starters' is null as "isStrict"
  from "OwnKata" k join "Submission" s on s.kata = k.slug join "Attempt" a on a.id = s."attemptId"
  where k.slug = ${slug} and s.state = 'done' and s.outcome <> 'passed'`;

/**
 * Each version judges a submission once. An internal error is filed under its task instead, so that the task moves on,
 * and the next one tries again.
 */
export const regradeMark = (task: string, { kind, version }: Verdict): string =>
  kind === 'internal-error' ? `task ${task}` : `version ${version}`;

interface FailureLeft {
  id: string;
  language: Language;
  version: number;
  /** Whether the workers will try it again by themselves. */
  isRetried: boolean;
}

/** What the regrade `task` has yet to judge, oldest first. A strict failure needs no new version for that. */
export const listFailuresLeft = ({ database }: Unrestricted, slug: string, task: string): Promise<FailureLeft[]> =>
  database.$queryRaw<FailureLeft[]>`
    select f.id, f.language, f.today as version, f."rejudgeAt" is not null as "isRetried"
    from (${failures(slug)}) as f left join "Regrade" r on r."submissionId" = f.id
    where r.suite is distinct from 'task ' || ${task}::text and (
      (f."isStrict" and r."sharesCompared" is not true)
      or ((f.outcome = 'internal-error' or (f.verdict->>'version')::int is distinct from f.today)
        and r.suite is distinct from 'version ' || f.today))
    order by f."createdAt", f.id`;

/** How many submissions got an internal error in the regrade `task`. */
export const countUnjudged = ({ database }: Unrestricted, task: string): Promise<number> =>
  database.regrade.count({ where: { suite: `task ${task}` } });

/** An earlier version's result is left out, because its author has replaced that version. */
async function listRejudged(cohort: CohortReader, slug: string): Promise<string[]> {
  const rows = await cohort.database.$queryRaw<{ id: string }[]>`
    select f.id from (${failures(slug)}) as f join "Regrade" r on r."submissionId" = f.id
    where r.pass is not null and r.suite = 'version ' || f.today and f."cohortId" = ${cohort.id}::uuid`;
  return rows.map(({ id }) => id);
}

export interface RegradePreview {
  /** How many submissions would get a pass, a failure in place of an internal error, or more stages. */
  counts: Record<Gain, number>;
  /** In this cohort, by learner. */
  points: PointEffect[];
  /** How many submissions a new regrade would judge, without those that the workers retry anyway. */
  left: number;
  /** How many got an internal error in the last one. */
  unjudged: number;
}

/** What `applyRegrade` would change now. It reads all the kata's failures. */
export async function previewRegrade(cohort: CohortReader, slug: string, lastTask?: string): Promise<RegradePreview> {
  const regrade = unrestricted(cohort.database, 'regrade');
  const [left, unjudged, waiting] = await Promise.all([
    listFailuresLeft(regrade, slug, 'next'),
    lastTask ? countUnjudged(regrade, lastTask) : 0,
    listRejudged(cohort, slug).then((ids) => readWaiting(regrade, ids)),
  ]);
  const points = waiting.length === 0 ? [] : pointEffects(await readGraded(regrade, waiting), waiting);
  return {
    counts: countGains(waiting),
    points: points.filter((effect) => effect.cohort.id === cohort.id),
    left: left.filter(({ isRetried }) => !isRetried).length,
    unjudged,
  };
}

/** Counts what it replaced. It never removes a pass or lowers points. `by` is the instructor's account id. */
export const applyRegrade = async (cohort: CohortReader, slug: string, by: string): Promise<Record<Gain, number>> =>
  applyVerdicts(unrestricted(cohort.database, 'regrade'), await listRejudged(cohort, slug), by);
