// @slow
import { expect, test } from 'vitest';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { tutorialCode } from './tours.ts';

const grade = (source: string) => judge.grade({ kata: 'logical-clocks', language: 'typescript', source, seed: 1 });

test('the tutorial’s mistake shows in one send and its receive', async () => {
  const [first] = violationsOf(await grade(tutorialCode().wrong));
  expect(first!.counterexample.trace.events.map(({ kind }) => kind)).toEqual(['send', 'receive']);
});

test('the tutorial’s fix passes the first stage, and leaves three not started', async () => {
  const stages = ['held', 'not-started', 'not-started', 'not-started'].map((outcome) => ({ outcome }));
  expect(await grade(tutorialCode().fixed)).toMatchObject({ unfinished: true, stages });
});
