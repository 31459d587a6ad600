/** What a kata implements so that a person can steer its executions. */
import type { Guest } from '../../contract/judge-session.ts';
import type { Game, Steered } from '../../contract/steering.ts';
import type { Steps } from '../check/steps.ts';
import { type Subject, subjectOf } from './subject.ts';

/** The default export of a kata's `world/steering/index.ts`. A program's errors are results, so it throws only ours. */
export type Steer = (subject: Subject, game: Game) => Steps<Steered>;

/** Plays a game from its start, with the `Math.random` of its counterexample if it has one. */
export function steered(steer: Steer, guest: Guest, game: Game): Steps<Steered> {
  guest.reseed(game.opening.kind === 'counterexample' ? game.opening.counterexample.seed : 0);
  return steer(subjectOf(guest), game);
}

/** The letters that are no other key on the page. */
const letters = 'ABCDEGIJMOPQTVYZ';

/** The letter for the `nth` message of a game, or the next one that is not `taken`. Numbers follow when all are. */
export function letterFor(nth: number, taken: ReadonlySet<string>): string {
  for (let skipped = 0; ; skipped++) {
    const round = Math.floor(skipped / letters.length);
    const letter = `${letters[(nth + skipped) % letters.length]}${round === 0 ? '' : round + 1}`;
    if (!taken.has(letter)) return letter;
  }
}
