/** A game as the page knows it, and what a player's click or key means in it. Pure. */
import { type Breach, type Flight, movesMax, type Offer, offeredIn, type Position } from '#contract/game/steering.ts';

export interface GameState {
  moves: readonly string[];
  /** What the player has just cleared by starting over. Undo brings it back. */
  cleared: readonly string[] | null;
  position: Position;
  /** The position before the last move, unless the game came here another way. */
  before: Position | null;
  chosen: Flight | undefined;
  /** The breach of the goal, which ends a level. */
  won: Breach | undefined;
  /** The last change, for screen readers. */
  said: string;
}

/** A key is named as in an `Offer`, or is a flight's letter, ArrowUp or ArrowDown. */
export type Intent = { kind: 'move'; move: string } | { kind: 'key'; key: string } | { kind: 'undo' | 'start-over' };

export const atLimit = `A game can have at most ${movesMax} moves. Undo some, or start over.`;

export const canMove = ({ won, moves }: GameState): boolean => !won && moves.length < movesMax;

/** Whether all lanes have the same facts, as a cluster's nodes do. Their state and their buttons then form a table. */
export const hasLikeLanes = ({ lanes }: Position): boolean =>
  new Set(lanes.map(({ facts }) => facts.map(({ name }) => name).join())).size === 1;

const groupOffers = ({ groups }: Position): Offer[] =>
  groups.flatMap(({ choices }) => choices.flatMap(({ offers }) => offers));

/** The one filled button: a possible move, not advice. */
export const usualOffer = ({ position, chosen }: GameState): Offer | undefined =>
  chosen ? chosen.offers.find(({ key }) => key === 'Enter') : groupOffers(position)[0];

/** Where lanes share a key, it belongs to the one that sent the chosen flight, or else to the first. */
export function offerFor({ position, chosen }: GameState, key: string): Offer | undefined {
  const { marks, lines, groups } = position;
  const sender = chosen ? marks[lines[chosen.line]!.sentAt]!.lane : null;
  const own = groups.flatMap(({ choices }) => choices.flatMap(({ lane, offers }) => (lane === sender ? offers : [])));
  return [...(chosen?.offers ?? []), ...own, ...groupOffers(position)].find((offer) => offer.key === key);
}

/** The moves to play, or null if the intent changes none. */
export function movesAfter(state: GameState, intent: Intent): readonly string[] | null {
  const { moves, position } = state;
  const making = (move: string | undefined) => (move && canMove(state) ? [...moves, move] : null);
  switch (intent.kind) {
    case 'undo':
      return moves.length > 0 ? moves.slice(0, -1) : state.cleared;
    case 'start-over':
      return moves.length > 0 ? [] : null;
    case 'key':
      return making(offerFor(state, intent.key)?.move);
    case 'move':
      return making(offeredIn(position).find((move) => move === intent.move));
  }
}

/** The state after a key that makes no move. */
export function choosing(state: GameState, key: string): GameState {
  const { flights } = state.position;
  if (!state.chosen || !canMove(state)) return state;
  const step = { ArrowUp: -1, ArrowDown: 1 }[key];
  const chosen = step
    ? flights.at((flights.indexOf(state.chosen) + step) % flights.length)
    : flights.find(({ letter }) => letter === key);
  return chosen ? { ...state, chosen, said: chosenWords(chosen) } : state;
}

const chosenWords = ({ letter, title, detail }: Flight): string => `${letter} is chosen: ${title}, ${detail}.`;

/** The state once `moves` have been played. */
export function arrived(old: GameState | null, moves: readonly string[], position: Position, goal?: string): GameState {
  const { flights, breaches } = position;
  // An undo chooses what it has put back in flight, so that the player can treat that differently.
  const undone = old?.moves[moves.length];
  const chosen =
    flights.find(({ offers }) => offers.some(({ move }) => move === undone)) ??
    flights.find(({ letter }) => letter === old?.chosen?.letter) ??
    flights.at(-1);
  const before = old && old.moves.length + 1 === moves.length ? old.position : null;
  const cleared = old && old.moves.length > 1 && moves.length === 0 ? old.moves : null;
  const won = breaches.find(({ check }) => check === goal);
  const state = { moves, cleared, position, before, chosen, won, said: '' };
  return old ? { ...state, said: announcement(state, goal) } : state;
}

function announcement({ moves, position, before, chosen, won }: GameState, goal: string | undefined): string {
  const back = moves.length === 0 ? 'Back at the start.' : `Back at move ${moves.length}.`;
  const what = before ? `Move ${moves.length}. ${position.told.at(-1)}.` : back;
  if (won) return `${what} Level complete. ${won.sentence}`;
  // A level names its other breaches only after the win.
  const broken = before && goal === undefined ? position.breaches.slice(before.breaches.length) : [];
  return [what, ...broken.map(({ sentence }) => sentence), ...(chosen ? [chosenWords(chosen)] : [])].join(' ');
}
