import { expect, test } from 'vitest';
import { failedAt, failedAtStep, passedWith } from '#contract/testing/verdicts.ts';
import type { Lesson } from '#contract/verdict/lesson.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { spokenVerdict } from './verdict-announcer.tsx';

const spoken = (verdict: Verdict, lesson?: Lesson) => spokenVerdict({ kind: 'done', verdict, lesson });
const place = { before: 1, passed: 2, titles: ['A', 'B', 'C', 'D', 'E'] };

test('a screen reader hears a verdict’s heading, and its headline or the next step', () => {
  expect(spoken(passedWith([]))).toBe('Passed.');
  expect(spoken(failedAt(2, ['vote']))).toBe('2 of 3 stages passed. Headline of vote');
  expect(spoken(failedAtStep(2), { ...place, turn: 'gained', current: 2 })).toBe('Step 2 passed. Next, step 3: C');
  expect(spoken(failedAtStep(1), { ...place, turn: 'tried', current: 3 })).toBe('Step 4 failed. Headline of step');
});

test('a long error is cut short', () => {
  const crashed: Verdict = { ...failedAt(0, ['vote']), kind: 'crashed', error: `${'x'.repeat(5000)}\nstack` };
  expect(spoken(crashed)).toBe(`Runtime error. ${'x'.repeat(200)}`);
});
