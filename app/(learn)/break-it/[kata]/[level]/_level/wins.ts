/** Sends a level's wins to the server. The shortest unconfirmed one is kept, even if the player starts over. */
import type { Win } from '#contract/game/level.ts';
import type { KeptMoves } from './kept-moves.ts';
import type { LevelAnswer } from './level-routes.ts';

export interface WinsState {
  /** The server's latest confirmation. */
  confirmed: Win | null;
  trouble: Exclude<LevelAnswer<Win>, { kind: 'answered' }> | null;
}

export interface Wins {
  add(moves: readonly string[]): Promise<void>;
  /** Sends the kept win, if there is one. */
  send(): Promise<void>;
}

export function openWins(
  unsent: KeptMoves,
  post: (moves: readonly string[]) => Promise<LevelAnswer<Win>>,
  show: (state: WinsState) => void,
): Wins {
  let confirmed: Win | null = null;
  let turn = Promise.resolve();

  async function sendKept(): Promise<void> {
    const moves = unsent.read();
    if (moves.length === 0) return;
    show({ confirmed, trouble: null });
    const answer = await post(moves);
    // A shorter win may have taken its place meanwhile.
    if (answer.kind !== 'failed' && unsent.read().length === moves.length) unsent.write([]);
    if (answer.kind === 'answered') confirmed = answer.value;
    show({ confirmed, trouble: answer.kind === 'answered' ? null : answer });
  }

  const send = () => (turn = turn.then(sendKept));

  async function add(moves: readonly string[]): Promise<void> {
    const kept = unsent.read();
    const isShortest = kept.length === 0 || moves.length < kept.length;
    if (isShortest) unsent.write(moves);
    await send();
    // The kept win was rejected, perhaps because the level has changed since.
    if (!isShortest && !confirmed && unsent.read().length === 0) await add(moves);
  }

  return { add, send };
}
