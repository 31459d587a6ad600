/**
 * Plays a person's intents one at a time. A key gets its meaning only when its turn comes, so keys that are typed
 * ahead of the simulator do what they would have done slowly.
 */
import type { Steered } from '#contract/game/steering.ts';
import { arrived, choosing, type GameState, type Intent, movesAfter } from './game-state.ts';

export interface Engine {
  /** Never rejects: any failure is `unplayable`. */
  play(moves: readonly string[]): Promise<Steered>;
  close(): void;
}

export interface Shown {
  /** Null until the first position arrives. */
  state: GameState | null;
  /** Why the last intent could not be played. The state is then the one before it. */
  trouble: string | null;
}

export interface GameSetup {
  engine: Engine;
  /** The check whose breach ends the game. */
  goal?: string;
  /** The moves to resume from. */
  moves: readonly string[];
}

export interface OpenGame {
  /** Resolves once the intent has had its turn. If the game could not begin, any intent tries that again. */
  act(intent: Intent): Promise<void>;
  close(): void;
}

export function openGame({ engine, goal, moves: resumed }: GameSetup, show: (shown: Shown) => void): OpenGame {
  let state: GameState | null = null;
  let failures = 0;
  let isClosed = false;

  async function play(moves: readonly string[]): Promise<void> {
    const steered = await engine.play(moves);
    if (isClosed) return;
    switch (steered.kind) {
      case 'position':
        state = arrived(state, moves, steered.position, goal);
        return show({ state, trouble: null });
      case 'impossible':
        // Resumed moves may be older than the level. The possible ones still count.
        if (!state && steered.index < moves.length) return play(moves.slice(0, steered.index));
        return fail('The program behaved differently when its moves were played again. Start over to continue.');
      case 'unplayable':
        return fail(steered.message);
    }
  }

  function fail(trouble: string): void {
    failures += 1;
    show({ state, trouble });
  }

  async function apply(intent: Intent): Promise<void> {
    if (!state) return play(resumed);
    const moves = movesAfter(state, intent);
    if (moves) return play(moves);
    if (intent.kind !== 'key') return;
    state = choosing(state, intent.key);
    show({ state, trouble: null });
  }

  let turn = play(resumed);
  return {
    act(intent) {
      // An intent that waited behind a failed move was meant for a position that never came.
      const known = failures;
      return (turn = turn.then(() => (isClosed || failures > known ? undefined : apply(intent))));
    },
    close() {
      isClosed = true;
      engine.close();
    },
  };
}
