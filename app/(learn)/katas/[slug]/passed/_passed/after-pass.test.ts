import { expect, test } from 'vitest';
import { requirementsOf } from '#content/standing/standard.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { allOpen, attempt, submission } from '#content/testing/work-items.ts';
import { achievement, stepsAfterPass } from './after-pass.ts';

const clocks = 'logical-clocks';
const timed = submission(attempt(clocks, 'timed'));
const greeting = (...work: WorkItem[]) => Object.values(achievement(requirementsOf(work, allOpen), clocks)).join(': ');

test('a first pass is greeted with what it achieved, never with “0 of 5”', () => {
  expect(greeting(submission(attempt(clocks, 'practice')))).toBe(
    'Your code works: Timed passes count towards the standard',
  );
  expect(greeting(timed)).toBe('1 of 2: towards requirement 1');
  expect(greeting(timed, submission(attempt(clocks, 'from-memory')))).toBe('1 of 5: requirements met');
});

test('the page after the first timed pass of clocks offers the pass from memory', () => {
  expect(stepsAfterPass(requirementsOf([timed], allOpen), allOpen, clocks).map(({ step }) => step.href)).toEqual([
    '/explanations/logical-clocks',
    '/katas/raft-election?start=practice',
    '/katas/idempotent-payments?start=practice',
    '/katas/logical-clocks?start=from-memory',
  ]);
});
