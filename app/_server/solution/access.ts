/** Reads what the solutions' policy needs. The levels of Break it open with them, so they ask here too. */
import { listOwnMemberships } from '../cohort/own-memberships.ts';
import { selectLearnerWork } from '../standing/work.ts';
import { accessToSolutions, type SolutionAccess } from './policy.ts';

/** Resolves to a function, so that one read serves several katas. */
export async function selectSolutionAccess(account: { id: string }): Promise<(kata: string) => SolutionAccess> {
  const [work, places] = await Promise.all([selectLearnerWork(account), listOwnMemberships(account.id)]);
  return (kata) => accessToSolutions(kata, work, places);
}
