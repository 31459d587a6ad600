import { expect, test } from 'vitest';
import { commonBrokenRules } from './broken-rules.ts';

const failed = (rule: string, mistake?: string) =>
  ({ outcome: 'failed', language: 'typescript', rules: [rule], mistake }) as const;
const passed = { outcome: 'passed', language: 'typescript', rules: [] } as const;

test('a class’s commonest mistakes stand under their rule, and count each learner once', () => {
  const learners = [
    [failed('a', 'Tie'), failed('a', 'Tie'), failed('a', 'No write-back')],
    [failed('a', 'No write-back')],
    [failed('a', 'Tie'), failed('b', 'No retry'), passed],
    [failed('a', 'Tie'), failed('a')],
  ];
  expect(commonBrokenRules('kata', learners, (_, rule) => rule).map(({ rule, mistakes }) => [rule, mistakes])).toEqual([
    [
      'a',
      [
        { headline: 'No write-back', learners: 2, still: 2 },
        { headline: 'Tie', learners: 3, still: 0 },
      ],
    ],
    ['b', [{ headline: 'No retry', learners: 1, still: 0 }]],
  ]);
});
