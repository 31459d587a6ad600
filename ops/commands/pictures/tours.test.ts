// @slow
import { expect, test } from 'vitest';
import { stepsPassed } from '#contract/verdict/steps.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { tutorialCode } from './tours.ts';

const grade = (source: string) => judge.grade({ kata: 'logical-clocks', language: 'typescript', source, seed: 1 });

test('the tutorial’s mistake shows in one send and its receive', async () => {
  const [first] = violationsOf(await grade(tutorialCode().wrong));
  expect(first!.counterexample.trace.events.map(({ kind }) => kind)).toEqual(['send', 'receive']);
});

test('the tutorial’s code passes two steps, and its fix the third', async () => {
  const passed = [];
  for (const source of Object.values(tutorialCode())) passed.push(stepsPassed(await grade(source))?.passed);
  expect(passed).toEqual([2, 2, 3]);
});
