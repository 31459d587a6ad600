/** What a browser keeps of a level, per account: only moves, because the program is nearly a solution. */
import { movesSchema } from '#contract/game/steering.ts';
import type { LevelName } from './level-routes.ts';

export interface KeptMoves {
  /** Empty if there are none, or if they cannot be read. */
  read(): readonly string[];
  write(moves: readonly string[]): void;
}

/** If the browser has no storage, the moves last as long as the page. */
export function keptMoves(what: 'game' | 'unsent-win', account: string, { kata, number }: LevelName): KeptMoves {
  const key = `break-it:${what}:${account}:${kata}:${number}`;
  let unstored: readonly string[] | null = null;
  return {
    read() {
      try {
        return unstored ?? movesSchema.parse(JSON.parse(localStorage.getItem(key) ?? '[]'));
      } catch {
        return [];
      }
    },
    write(moves) {
      try {
        if (moves.length === 0) localStorage.removeItem(key);
        else localStorage.setItem(key, JSON.stringify(moves));
        unstored = null;
      } catch {
        unstored = moves;
      }
    },
  };
}
