/** How a cohort's own katas are used: what rests on one, and where its suite falls short. */
import { z } from 'zod';
import { weakSpotSchema } from '#contract/folder/task.ts';
import type { KataFailure } from '#contract/verdict/verdict.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { CohortReader } from '../access/reader.ts';

export interface KataUse {
  /** By an assignment, or by an exam's other dates. */
  isSet: boolean;
  /** Whether anybody has an attempt at it or an adjusted grade, which keeps it from deletion. */
  hasWork: boolean;
}

export async function readKataUse(cohort: CohortReader, slug: string): Promise<KataUse> {
  const [use] = await cohort.database.$queryRaw<KataUse[]>`
    select exists (select from "Assignment" where "cohortId" = ${cohort.id}::uuid and kata = ${slug} and "isSet")
        or exists (select from "ExamWindow" where "cohortId" = ${cohort.id}::uuid and "otherKata" = ${slug}) as "isSet",
      exists (select from "Attempt" where kata = ${slug})
        or exists (select from "Adjustment" where "cohortId" = ${cohort.id}::uuid and starts_with(kata, ${slug})) as "hasWork"`;
  return use!;
}

/** Whether someone is sitting an exam on the kata in this column. */
export const isBeingSat = (kata: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`${kata} in (select kata from "Attempt" where sitting is not null and "endedAt" is null)`;

export interface SuiteFailure {
  kata: string;
  title: string;
  version: number;
  /** False if it serves an earlier contract, which only a version with that contract can mend. */
  isNewest: boolean;
  /** Its message is hostile. */
  failure: KataFailure;
  /** How many of its members' submissions wait for a mended version. */
  waiting: number;
  /** The id of the first of them, if there is any. */
  example: string | null;
}

/**
 * The suites that have failed on somebody's code, in each contract's newest version. An earlier contract takes no new
 * attempts, so its failure counts only while work waits.
 */
export async function listSuiteFailures(cohort: CohortReader): Promise<SuiteFailure[]> {
  const failures = await cohort.select<SuiteFailure[]>`
    select k.slug as kata, k.listing->>'title' as title, v.number as version, v.number = k.version as "isNewest", v.failure, work.*
    from "OwnKata" k join "KataVersion" v on v.kata = k.slug, lateral (
      select count(*)::int as waiting, min(s.id::text) as example from "Membership" m
      join "Submission" s on s."accountId" = m."accountId" and s.kata = k.slug and s.outcome = 'internal-error'
      join "Attempt" a on a.id = s."attemptId" and a.contract = v.contract
      where m."cohortId" = k."cohortId") as work
    where k."cohortId" = ${cohort.id}::uuid and v.failure is not null and not exists (
      select from "KataVersion" where kata = k.slug and contract = v.contract and number > v.number)
    order by k.name, v.number desc`;
  return failures.filter(({ isNewest, waiting }) => isNewest || waiting > 0);
}

const weakVersionSchema = z.object({ version: z.int(), weakSpots: z.array(weakSpotSchema) });
export type WeakVersion = z.infer<typeof weakVersionSchema>;

/** The versions in use whose mutants the judge may miss, newest first. An earlier contract is in use while an attempt is open. */
export async function listWeakVersions(cohort: CohortReader, slug: string): Promise<WeakVersion[]> {
  const rows = await cohort.database.$queryRaw`
    select v.number as version, "weakSpots" from "OwnKata" k join "KataVersion" v on v.kata = k.slug
    where k.slug = ${slug} and k."cohortId" = ${cohort.id}::uuid and "weakSpots" <> '[]'
      and not exists (select from "KataVersion" where kata = v.kata and contract = v.contract and number > v.number)
      and (v.number = k.version
        or exists (select from "Attempt" where kata = v.kata and contract = v.contract and "endedAt" is null))
    order by v.number desc`;
  return z.array(weakVersionSchema).parse(rows);
}
