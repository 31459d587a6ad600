/** The only way from a kata's solutions and its mistakes in the wild to a page. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { readSolutions, type KataSolution } from '#content/solution-files/read-solutions.ts';
import { isOffered } from '#server/people/account/offered-languages.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectSolutionAccess } from './access.ts';
import { onceAsked, type SolutionAccess } from './policy.ts';
import { listWild, type RuleInTheWild } from './wild.ts';

export type { RuleInTheWild } from './wild.ts';
export type { KataSolution } from '#content/solution-files/read-solutions.ts';

export type RefusedSolutions = Exclude<SolutionAccess, { kind: 'shown' }>;
export type SeenSolutions =
  | (SolutionAccess & { kind: 'shown'; solutions: KataSolution[]; wild: RuleInTheWild[] })
  | RefusedSolutions;

/** The solutions of a coding kata, or why this actor may not see them now. `asked`: they chose to look without a pass. */
export async function selectSolutions(actor: Actor, kata: Kata, { asked = false } = {}): Promise<SeenSolutions> {
  const accessTo = await selectSolutionAccess(actor);
  const access = asked ? onceAsked(accessTo(kata.slug)) : accessTo(kata.slug);
  if (access.kind !== 'shown') return access;
  const [all, wild] = await Promise.all([readSolutions(kata), listWild(actor.id, kata.slug)]);
  const solutions = all.filter(({ language }) => isOffered(actor, language) || language === access.pass?.language);
  return { ...access, solutions, wild };
}
