import { expect, it } from 'vitest';
import { comparisonTitle, executionTitle, submissionTitle, type TitledName } from './titles.ts';

const third: TitledName = {
  language: 'typescript',
  kata: 'raft-election',
  kataTitle: 'Raft leader election',
  attempt: 2,
  number: 3,
  outcome: 'failed',
  part: null,
  learner: null,
};

it('page titles tell submissions apart by verdict, number, learner and kata', () => {
  expect(submissionTitle(third)).toBe('Failed: submission 3 of attempt 2 · Raft leader election');
  expect(submissionTitle({ ...third, outcome: null, learner: 'Ada' })).toBe(
    'Submission 3 of attempt 2 · Ada · Raft leader election',
  );
});

it('a title tells a pass of a part from a whole pass', () => {
  expect(submissionTitle({ ...third, outcome: 'passed', part: 'process' })).toMatch(/^Passed the clock rules only: /);
});

it('a title names both sides of a comparison, and an execution’s submission', () => {
  expect(comparisonTitle({ ...third, number: 1 }, third)).toMatch(/^Compare submissions 1 and 3 of attempt 2 · Raft/);
  expect(comparisonTitle({ ...third, attempt: 1 }, third)).toMatch(
    /submission 3 of attempt 1 and submission 3 of attempt 2/,
  );
  expect(executionTitle('one-vote-per-term', third)).toMatch(
    /^one-vote-per-term, event by event: submission 3 of attempt 2 · Raft/,
  );
});

it('a title reveals nothing about a submission that the reader may not see', () => {
  expect([submissionTitle(null), comparisonTitle(third, null), executionTitle('a', null)]).toEqual([
    'Submission',
    'Compare',
    'Execution',
  ]);
});
