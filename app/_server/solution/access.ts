/** Reads what the solutions' policy needs. The levels of Break it open with them, so they ask here too. */
import { listOwnMemberships } from '../cohort/own-memberships.ts';
import { selectLearnerWork } from '../standing/work.ts';
import { listHidings } from '../visibility/hiding.ts';
import { accessToSolutions, type SolutionAccess } from './policy.ts';

/** Resolves to a function, so that one read serves several katas. */
export async function selectSolutionAccess(account: { id: string }): Promise<(kata: string) => SolutionAccess> {
  const [work, places, hidings] = await Promise.all([
    selectLearnerWork(account),
    listOwnMemberships(account.id),
    listHidings(account),
  ]);
  return (kata) => accessToSolutions(kata, work, places, hidings);
}
