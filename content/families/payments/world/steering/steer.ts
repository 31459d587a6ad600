/** Lets a person steer payments on any store. It is the judge's own execution, in which moves replace the schedule. */
import type { Position, Steered } from '#contract/game/steering.ts';
import type { Steps } from '#grader/check/steps.ts';
import { silent } from '#grader/kit/world/log.ts';
import type { Steer } from '#grader/kit/world/steering.ts';
import { Crash, type Subject } from '#grader/kit/world/subject.ts';
import { part } from '../arguments.ts';
import { requestsMax } from '../from-data.ts';
import { type Pilot, playAt } from '../play/play.ts';
import type { Store } from '../store.ts';
import { callMoves } from './call-moves.ts';
import { groupMoves } from './group-moves.ts';
import type { PaymentsGame, Move } from './game.ts';
import { firstRequest, type Prelude, preludesTo } from './opening.ts';
import { positionOf } from './position.ts';
import { nextMoment } from './time.ts';

/** More lanes would not fit a screen. Only a counterexample that already needs them gets more. */
const requestsShown = 4;

const note = 'This counterexample no longer plays as it was recorded, so you start from the first request.';

/** A level's setup is `{ requests }`: how many the client may send in all. */
export const steerOn = (store: Store): Steer =>
  function* (subject, { opening, moves }) {
    if (opening.kind === 'level') {
      const requests = part(opening.setup, 'requests');
      if (typeof requests !== 'number' || !Number.isInteger(requests) || requests < 1 || requests > requestsShown)
        return { kind: 'unplayable', message: 'This level cannot be set up. Reload the page.' };
      return (yield* play(store, subject, firstRequest, moves, requests))!;
    }
    for (const prelude of preludesTo(opening.counterexample, opening.step, store)) {
      const steered = yield* play(store, subject, prelude, moves);
      if (steered) return steered;
    }
    const afresh = (yield* play(store, subject, firstRequest, moves))!;
    return afresh.kind === 'position' ? { ...afresh, position: { ...afresh.position, note } } : afresh;
  };

/** Null if the schedule ends before the prelude is over. */
function* play(
  store: Store,
  subject: Subject,
  prelude: Prelude,
  moves: readonly string[],
  levelRequests?: number,
): Steps<Steered | null> {
  const { pace, schedule } = prelude;
  const ownRequests = Math.min(requestsMax, Math.max(requestsShown, schedule.requests.length + 1));
  const limits = { isLevel: levelRequests !== undefined, requestsMax: levelRequests ?? ownRequests };
  let game: PaymentsGame | undefined;
  const pilot: Pilot = (context, servers, planNext) => {
    if (!game && !prelude.isOver(context.books.history.happenings)) return false;
    game ??= { context, servers, ...limits, letters: new Map(), made: [] };
    context.books.recordEveryStep();
    const move = offered(game, moves[game.made.length]);
    if (move) plan(game, move, planNext);
    else context.world.end();
    return true;
  };
  try {
    yield* playAt(pace, store, schedule, subject, silent, pilot);
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    return { kind: 'unplayable', message: error.message };
  }
  if (!game) return null;
  const threw = escapedIn(game);
  const index = game.made.length;
  if (index < moves.length && !(threw && index === 0)) return { kind: 'impossible', index };
  return { kind: 'position', position: { ...positionOf(game), ...(threw && { threw, flights: [], groups: [] }) } };
}

const offered = (game: PaymentsGame, name: string | undefined): Move | undefined =>
  [...callMoves(game), ...groupMoves(game).flatMap(({ choices }) => choices)]
    .flatMap(({ offers }) => offers)
    .find(({ move }) => move === name);

function plan(game: PaymentsGame, move: Move, planNext: () => void): void {
  const { world, books } = game.context;
  const at = Math.max(nextMoment(game), move.at ?? 0);
  const made = { told: move.told, from: books.history.happenings.length, tookMs: at - world.now };
  world.at(at, () => {
    game.made.push(made);
    if (!move.make()) planNext();
  });
}

/** A rejection that nobody handles ends the world, if the program reports it. A handler's own only ends its request. */
function escapedIn({ context }: PaymentsGame): Position['threw'] {
  const escaped = context.world.processes
    .flatMap(({ turn }) => turn.actions)
    .find((action) => action.kind === 'escaped');
  return escaped && 'error' in escaped ? { error: escaped.error } : undefined;
}
