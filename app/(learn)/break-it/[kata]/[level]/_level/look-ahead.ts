/**
 * Plays Undo and the possible moves while the player thinks. After a key, Chromium may hold a worker's answer back
 * until it has drawn a frame, so a move that is already known shows a frame sooner.
 */
import { offeredIn, type Steered } from '#contract/game/steering.ts';

/** Null if the worker failed. Never rejects. */
type Play = (moves: readonly string[]) => Promise<Steered | null>;

/** A pile of flights offers hundreds. */
const triedMax = 40;

export function lookingAhead(play: Play): Play {
  /** What follows from the latest position. */
  let ahead = new Map<string, ReturnType<Play>>();

  /** One at a time, so that the player's own move waits for at most one. */
  async function tryEach(games: readonly string[][], own: typeof ahead): Promise<void> {
    for (const moves of games) {
      if (own !== ahead) return;
      const steered = play(moves);
      own.set(JSON.stringify(moves), steered);
      if ((await steered)?.kind !== 'position') return;
    }
  }

  return async (moves) => {
    const known = ahead.get(JSON.stringify(moves));
    const own = (ahead = new Map());
    const steered = await (known ?? play(moves));
    if (steered?.kind !== 'position') return steered;
    const games = offeredIn(steered.position)
      .slice(0, triedMax)
      .map((move) => [...moves, move]);
    const undo = moves.length > 0 ? [moves.slice(0, -1)] : [];
    void tryEach([...undo, ...games], own);
    return steered;
  };
}
