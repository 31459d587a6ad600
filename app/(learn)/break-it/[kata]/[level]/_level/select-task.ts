import { catalogue } from '#content/catalogue.ts';
import { isSolved } from '#content/standing/family-steps.ts';
import { selectLearnerWork } from '#server/work/standing/work.ts';

/**
 * The kata to whose task a level leads: `from` if that names one of the family, and otherwise the level's own. Null if
 * the player has passed it.
 */
export async function selectTask(account: { id: string }, kata: string, from: unknown): Promise<string | null> {
  const task = catalogue.find(({ slug, variantOf }) => slug === from && variantOf === kata)?.slug ?? kata;
  const { work } = await selectLearnerWork(account);
  return isSolved(work, task) ? null : task;
}
