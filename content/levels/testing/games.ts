/** Plays games on any trusted source, in the test's own process. */
import type { Game, Position, Steered } from '#contract/game/steering.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { type Steer, steered } from '#grader/kit/world/steering.ts';

export function positionIn(result: Steered): Position {
  if (result.kind !== 'position') throw new Error(`The game cannot be played: ${JSON.stringify(result)}`);
  return result.position;
}

export function playerOf(steer: Steer, source: string): (game: Game) => Promise<Position> {
  const program = inProcessProgram(source, { inSteps: true });
  return async (game) => positionIn(await inTime(steered(steer, program, game)));
}
