/** Chooses old messages that could be mistaken for new ones at this moment. */
import type { Random } from '#grader/sim/random.ts';
import type { Letter } from '../../play/context.ts';
import { has } from '../node-set.ts';
import type { Round, Rounds } from './rounds.ts';

/** How many of a node's stopped rounds still count as recent. */
const recentMax = 4;

export const answersTo = (round: Round | undefined): Letter[] =>
  round?.answers.filter(({ flight }) => flight.to === round.node) ?? [];

/**
 * For a round that is one answer short: what the missing nodes answered to its node's earlier rounds. Those are the ones
 * that stopped, the phase before, the same phase before, and the one at the same age in an earlier life.
 */
export function oldAnswers(rounds: Rounds, round: Round, random: Random): Letter[] {
  const earlier = rounds.begun[round.node]!.filter((one) => one !== round);
  const alike = earlier.filter(({ cause }) => cause === round.cause);
  const chosen = new Set([
    ...earlier.filter(({ isComplete }) => !isComplete).slice(-recentMax),
    earlier.at(-1),
    alike.at(-1),
    alike.length > 1 ? random.pick(alike) : undefined,
    ...earlier.filter(({ age }) => age === round.age),
  ]);
  return [...chosen].flatMap(answersTo).filter(({ flight }) => !round.hears || !has(round.reach, flight.from));
}

/** For the nodes that a round has just changed: the calls of one before it, its node's own or a rival's stopped one. */
export function oldCalls(rounds: Rounds, round: Round, random: Random): Letter[] {
  const own = rounds.begun[round.node]!.slice(-3).filter(({ event }) => event < round.event);
  const stopped = rounds.begun.flatMap(
    (all) =>
      all.findLast(({ isComplete, cause, event }) => !isComplete && cause !== 'timer' && event < round.event) ?? [],
  );
  const old = own.length > 0 && random.chance(0.4) ? [random.pick(own)] : stopped;
  return old.flatMap(({ calls }) => calls).filter(({ flight }) => has(round.reach, flight.to));
}
