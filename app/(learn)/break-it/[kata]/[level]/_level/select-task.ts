import { isSolved } from '#content/standing/family-marks.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readOwnWork } from '#domain/work/standing/learner-work.ts';
import { asViewer } from '#server/readers.ts';

/**
 * The kata to whose task a level leads: `from` if that names one of the family, and otherwise the level's own. Null if
 * the player has passed it.
 */
export async function selectTask(account: { id: string }, kata: string, from: unknown): Promise<string | null> {
  const task = publicKatas.all.find(({ slug, variantOf }) => slug === from && variantOf === kata)?.slug ?? kata;
  const { work } = await readOwnWork(asViewer(account));
  return isSolved(work, task) ? null : task;
}
