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
import type { Helm, Move } from './helm.ts';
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
  let helm: Helm | undefined;
  const pilot: Pilot = (deeds, servers, planNext) => {
    if (!helm && !prelude.isOver(deeds.books.history.happenings)) return false;
    helm ??= { deeds, servers, ...limits, letters: new Map(), made: [] };
    deeds.books.recordEveryStep();
    const move = offered(helm, moves[helm.made.length]);
    if (move) plan(helm, move, planNext);
    else deeds.world.end();
    return true;
  };
  try {
    yield* playAt(pace, store, schedule, subject, silent, pilot);
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    return { kind: 'unplayable', message: error.message };
  }
  if (!helm) return null;
  const threw = escapedIn(helm);
  const index = helm.made.length;
  if (index < moves.length && !(threw && index === 0)) return { kind: 'impossible', index };
  return { kind: 'position', position: { ...positionOf(helm), ...(threw && { threw, flights: [], groups: [] }) } };
}

const offered = (helm: Helm, name: string | undefined): Move | undefined =>
  [...callMoves(helm), ...groupMoves(helm).flatMap(({ choices }) => choices)]
    .flatMap(({ offers }) => offers)
    .find(({ move }) => move === name);

function plan(helm: Helm, move: Move, planNext: () => void): void {
  const { world, books } = helm.deeds;
  const at = Math.max(nextMoment(helm), move.at ?? 0);
  const made = { told: move.told, from: books.history.happenings.length, tookMs: at - world.now };
  world.at(at, () => {
    helm.made.push(made);
    if (!move.make()) planNext();
  });
}

/** A rejection that nobody handles ends the world, if the program reports it. A handler's own only ends its request. */
function escapedIn({ deeds }: Helm): Position['threw'] {
  const escaped = deeds.world.processes.flatMap(({ turn }) => turn.deeds).find((deed) => deed.kind === 'escaped');
  return escaped && 'error' in escaped ? { error: escaped.error } : undefined;
}
