/** How far someone is in Break it. Wins earn a distinction per kata, and never meet a requirement. Pure. */
import type { Distinction } from './standing.ts';

/** It has no id, because that tells the bug. */
export interface LevelScore {
  /** From 1. */
  number: number;
  title: string;
  par: number;
  /** The fewest moves of a win. Null before the first. */
  best: number | null;
}

export interface KataScores {
  kata: string;
  /** "Raft". */
  name: string;
  levels: readonly LevelScore[];
}

export const countWon = (levels: readonly LevelScore[]): number => levels.filter(({ best }) => best !== null).length;

/** Needs every level of the kata, in any number of moves. */
export function distinctionForWins({ kata, name, levels }: KataScores): Distinction {
  const won = countWon(levels);
  return {
    id: `break-it-${kata}`,
    title: `${name}: every level`,
    text: `${won} of ${levels.length} levels won in Break it.`,
    state: won === levels.length ? { kind: 'earned', submission: null } : { kind: 'open' },
  };
}
