/** Reads what the solutions' policy needs. The levels of Break it open with them, so they ask here too. */
import { listHidings } from '#domain/work/access/read-hidings.ts';
import { readOwnWork } from '#domain/work/standing/learner-work.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { accessToSolutions, type SolutionAccess } from './policy.ts';

/** Resolves to a function, so that one read serves several katas. */
export async function selectSolutionAccess(account: { id: string }): Promise<(kata: string) => SolutionAccess> {
  const [work, places, hidings, leftStrictCohort] = await Promise.all([
    readOwnWork(asViewer(account)),
    listOwnMemberships(account.id),
    listHidings(asViewer(account)),
    hasLeftStrictCohort(account.id),
  ]);
  return (kata) => {
    const access = accessToSolutions(kata, work, places, hidings);
    return access.kind === 'on-request' && leftStrictCohort ? { kind: 'not-passed' } : access;
  };
}

/** A cohort's rule outlasts a membership, or a learner could leave, read a solution and join again. */
async function hasLeftStrictCohort(accountId: string): Promise<boolean> {
  const left = await database().$select<unknown[]>`
    select from "Membership" m join "Cohort" c on c.id = m."cohortId"
    where m."accountId" = ${accountId}::uuid and m.role = 'learner' and m."leftAt" is not null
      and c."closedAt" is null and c."closedUntilPass"`;
  return left.length > 0;
}
