/** Who may play a level. A wrong program is nearly a solution, so the solutions' policy decides, but nobody has to ask. */
import { levelSets } from '#content/level-sets.ts';
import type { Level, LevelSet } from '#content/levels/level.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { selectSolutionAccess } from '../solution/access.ts';
import { onceAsked, type AskedAccess } from '../solution/policy.ts';

export interface AskedLevel {
  set: LevelSet;
  level: Level;
  access: AskedAccess;
}

/** `number` is as an address gives it, from 1. Null if there is no such level. */
export async function askForLevel(account: { id: string }, kata: string, number: string): Promise<AskedLevel | null> {
  const set = levelSets.find((one) => one.kata === kata);
  const level = set?.levels.find((_level, index) => String(index + 1) === number);
  if (set === undefined || level === undefined) return null;
  const accessTo = await selectSolutionAccess(account);
  return { set, level, access: onceAsked(accessTo(kata)) };
}

/** Why a kata's levels are closed, and what opens them. */
export function whyClosed(kata: string, access: Exclude<AskedAccess, { kind: 'shown' }>): string {
  switch (access.kind) {
    case 'not-passed':
      return `A cohort that you joined keeps the levels closed until you pass ${publicKatas.titleOf(kata)}, in practice or against the clock.`;
    case 'attempt-open':
      return `The levels are closed during your attempt at ${publicKatas.titleOf(access.attempt.kata)}. End it first.`;
    case 'exam':
      return `The levels are closed ${access.until}.`;
  }
}
