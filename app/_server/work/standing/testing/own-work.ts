/** A learner's work and standing, as they see them. */
import { standingOf } from '#content/standing/standard.ts';
import type { Standing } from '#content/standing/standing.ts';
import { readOwnWork, type LearnerWork } from '#domain/work/standing/learner-work.ts';
import { asViewer } from '#server/readers.ts';

export async function selectLearnerWork(learner: { id: string }): Promise<LearnerWork> {
  const { attempts, work } = await readOwnWork(asViewer(learner));
  return { attempts, work };
}

export const selectStanding = async (learner: { id: string }): Promise<Standing> =>
  standingOf((await selectLearnerWork(learner)).work);
