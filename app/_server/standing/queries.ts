/** A learner's standing. It is never stored, but computed from their records each time. */
import { standingOf } from '#content/standing/standard.ts';
import type { Standing } from '#content/standing/standing.ts';
import { listRecords, type LearnerRecords } from './work.ts';

/** Reads the learner's own records, from which the standing is computed. */
export async function selectRecords(learner: { id: string }): Promise<LearnerRecords> {
  const found = await listRecords([learner.id]);
  return found.get(learner.id)!;
}

/** Computes the learner's own standing. */
export async function selectStanding(learner: { id: string }): Promise<Standing> {
  return standingOf((await selectRecords(learner)).records);
}
