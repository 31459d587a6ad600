/** Reads what the solutions' policy needs. The levels of Break it open with them, so they ask here too. */
import { listOwnMemberships } from '../cohort/own-memberships.ts';
import { database } from '../database.ts';
import { selectLearnerWork } from '../standing/work.ts';
import { listHidings } from '../visibility/hiding.ts';
import { accessToSolutions, type SolutionAccess } from './policy.ts';

/** Resolves to a function, so that one read serves several katas. */
export async function selectSolutionAccess(account: { id: string }): Promise<(kata: string) => SolutionAccess> {
  const [work, places, hidings, leftStrictCohort] = await Promise.all([
    selectLearnerWork(account),
    listOwnMemberships(account.id),
    listHidings(account),
    hasLeftStrictCohort(account.id),
  ]);
  return (kata) => {
    const access = accessToSolutions(kata, work, places, hidings);
    return access.kind === 'on-request' && leftStrictCohort ? { kind: 'not-passed' } : access;
  };
}

/** A cohort's rule outlasts a membership, or a learner could leave, read a solution and join again. */
async function hasLeftStrictCohort(accountId: string): Promise<boolean> {
  const cohort = { archivedAt: null, closedUntilPass: true };
  return (
    (await database().membership.count({ where: { accountId, role: 'learner', leftAt: { not: null }, cohort } })) > 0
  );
}
