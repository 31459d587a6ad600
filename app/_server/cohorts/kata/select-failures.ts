/** Finds the own katas whose suites have failed on somebody's code, so that their instructors can mend them. */
import type { KataFailure } from '#contract/verdict/verdict.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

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
 * Of each contract's newest version. An earlier contract takes no new attempts, so its failure counts only while work
 * waits. Checks no policy: the actor must manage the cohort.
 */
export async function listSuiteFailures(actor: Actor, cohortId: string): Promise<SuiteFailure[]> {
  if (actor.siteHasOwnKatas === false) return [];
  const failures = await database().$select<SuiteFailure[]>`
    select k.slug as kata, k.listing->>'title' as title, v.number as version, v.number = k.version as "isNewest", v.failure, work.*
    from "OwnKata" k join "KataVersion" v on v.kata = k.slug, lateral (
      select count(*)::int as waiting, min(s.id::text) as example from "Membership" m
      join "Submission" s on s."accountId" = m."accountId" and s.kata = k.slug and s.outcome = 'internal-error'
      join "Attempt" a on a.id = s."attemptId" and a.contract = v.contract
      where m."cohortId" = k."cohortId") as work
    where k."cohortId" = ${cohortId}::uuid and v.failure is not null and not exists (
      select from "KataVersion" where kata = k.slug and contract = v.contract and number > v.number)
    order by k.name, v.number desc`;
  return failures.filter(({ isNewest, waiting }) => isNewest || waiting > 0);
}
