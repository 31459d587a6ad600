/** What a kata implements so that a person can steer its executions. */
import type { Game, Opening, Steered } from '#contract/game/steering.ts';
import type { Program } from '#contract/judge/judge-session.ts';
import type { Steps } from '#grader/check/steps.ts';
import { type Subject, subjectOf } from './subject.ts';

/**
 * The default export of a kata's `world/steering/index.ts`. A program's errors are results, so it throws only ours. If
 * the program throws during the opening, it returns that position and ignores the moves.
 */
export type Steer = (subject: Subject, game: Game) => Steps<Steered>;

/** Plays a game from its start. Nothing can follow a step in which the code threw, so it opens before such a step. */
export function* steered(steer: Steer, program: Program, { opening, moves }: Game): Steps<Steered> {
  const from = (start: Opening): Steps<Steered> => {
    program.reseed(start.kind === 'counterexample' ? start.counterexample.seed : 0);
    return steer(subjectOf(program), { opening: start, moves });
  };
  const result = yield* from(opening);
  if (opening.kind === 'level' || opening.step === 0 || !threwAtOnce(result)) return result;
  const earlier = yield* from({ ...opening, step: opening.step - 1 });
  if (earlier.kind !== 'position' || threwAtOnce(earlier)) return earlier;
  const note = 'Your code ended the execution at that event, so you start just before it.';
  return { kind: 'position', position: { note, ...earlier.position } };
}

const threwAtOnce = (result: Steered): boolean =>
  result.kind === 'position' && result.position.threw !== undefined && result.position.told.length === 0;

/** The letters that are no other key on the page. */
const letters = 'ABCDEIJMOPQTVYZ';

/** The letter for the `nth` message of a game, or the next one that is not `taken`. Numbers follow when all are. */
export function letterFor(nth: number, taken: ReadonlySet<string>): string {
  for (let skipped = 0; ; skipped++) {
    const round = Math.floor(skipped / letters.length);
    const letter = `${letters[(nth + skipped) % letters.length]}${round === 0 ? '' : round + 1}`;
    if (!taken.has(letter)) return letter;
  }
}
