import { expect, it } from 'vitest';
import { randomOf } from '#grader/sim/random.ts';
import { habitsByName, intervals } from './habits.ts';

it.each([
  ['run', 120],
  ['submission', 300],
] as const)('calm simulated learners average one %s every %i s', (step, everySeconds) => {
  const learners = 2000;
  let taken = 0;
  for (let learner = 0; learner < learners; learner += 1) {
    let at = 0;
    for (const ms of intervals(habitsByName.calm, step, randomOf(1).split(learner))) {
      if ((at += ms) > 180_000) break;
      taken += 1;
    }
  }
  expect(taken / ((learners * 180) / everySeconds)).toBeCloseTo(1, 1);
});
