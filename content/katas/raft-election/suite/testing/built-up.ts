/** A node that grows from the real starter, as a learner's does, and a quick way to judge it. */
import { builtBySteps } from '#content/testing/follows-steps.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { atOnce } from '#grader/check/steps.ts';
import { checkedSteps } from '#grader/kit/testing/checked-steps.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { javaScriptStages } from '../../testing/javascript-steps.ts';
import suite from '../index.ts';

/** The starter after the steps of this many stages, and then with these mistakes. */
export const builtUp = (count: number, ...mistakes: Edit[]): string =>
  applied(mistakes, builtBySteps('raft-election', 'javascript', javaScriptStages.slice(0, count).flat()).at(-1)!);

/** Plays every directed schedule and a few seeded ones. An effort of 0 spares the shrinking. */
export function concluded(source: string, { seed = 1, effort = 1 } = {}) {
  const session = suite.open(inProcessProgram(source), { seed, effort, schedules: suite.directed + 60 });
  session.explore(Infinity);
  return { ...session.conclude(), steps: atOnce(checkedSteps(session.checking)) };
}

/** The same for a node that must not throw. */
export function judged(source: string, options?: { seed?: number; effort?: number }) {
  const result = concluded(source, options);
  if (result.kind !== 'explored') throw new Error(`crashed: ${result.error}`);
  return result;
}
