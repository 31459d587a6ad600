/** Real positions for the board's tests. */
import { levelSets } from '#content/level-sets.ts';
import { playLevel } from '#content/levels/play.ts';

export const levels = levelSets.flatMap((set) =>
  set.levels.map((level, index) => ({
    ...level,
    name: `${set.name} ${index + 1}`,
    play: (moves: readonly string[]) => playLevel(set, level, moves),
  })),
);

export const levelNamed = (wanted: string) => levels.find(({ name }) => name === wanted)!;
