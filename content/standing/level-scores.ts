/** How far someone is in Break it. Wins never meet a requirement. Pure. */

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
