/** What pages know of the levels: goals, pars and wins. Programs, hints and lessons leave only through requests.ts. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { KataScores, LevelScore } from '#content/standing/level-scores.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { selectSolutionAccess } from '../solution/access.ts';
import { onceAsked, type AskedAccess } from '../solution/policy.ts';
import { askForLevel } from './policy.ts';
import { selectScores } from './wins.ts';

export interface FoundLevel extends LevelScore, Pick<KataScores, 'kata' | 'name'> {
  access: AskedAccess;
  role: string;
  /** How many levels the kata has. */
  count: number;
  /** Whether the account instructs an open cohort. */
  teaches: boolean;
  next: Pick<LevelScore, 'number' | 'title'> | null;
}

/** `number` is as an address gives it. Null if there is no such level. */
export async function findLevel(account: { id: string }, kata: string, number: string): Promise<FoundLevel | null> {
  const asked = await askForLevel(account, kata, number);
  if (asked === null) return null;
  const [scores, places] = await Promise.all([selectScores(account), listOwnMemberships(account.id)]);
  const { name, levels } = scores.find((one) => one.kata === kata)!;
  const [score, next] = levels.slice(Number(number) - 1);
  return {
    ...score!,
    kata,
    name,
    access: asked.access,
    role: asked.set.role,
    count: levels.length,
    teaches: places.some(({ role, archived }) => role === 'instructor' && !archived),
    next: next ? { number: next.number, title: next.title } : null,
  };
}

export interface KataLevels extends KataScores {
  access: AskedAccess;
}

/** Goals tell the rules, so an exam or from-memory attempt hides even them. */
const hidesGoals = (access: AskedAccess): boolean =>
  access.kind === 'exam' || (access.kind === 'attempt-open' && access.attempt.mode === 'from-memory');

/** Each kata's levels, with the account's wins. A kata has none while its goals are hidden. */
export async function listLevels(account: { id: string }): Promise<KataLevels[]> {
  const [scores, accessTo] = await Promise.all([selectScores(account), selectSolutionAccess(account)]);
  return scores.map(({ kata, name, levels }) => {
    const access = onceAsked(accessTo(kata));
    return { kata, name, access, levels: hidesGoals(access) ? [] : levels };
  });
}

/** The first level of a kata's family. Null if the family has none, or while its goal is hidden. */
export async function findFirstLevel(account: { id: string }, kata: Kata): Promise<FoundLevel | null> {
  const found = await findLevel(account, kata.variantOf ?? kata.slug, '1');
  return found && !hidesGoals(found.access) ? found : null;
}
