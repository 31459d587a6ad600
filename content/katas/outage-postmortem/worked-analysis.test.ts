import { expect, test } from 'vitest';
import { countWords } from '#content/prose/prose.ts';
import { leastWordsPerAnswer } from './findings.ts';
import { incidents } from './incidents/incidents.ts';
import { why, workedAnswers, workedReport } from './worked-analysis.ts';

test('the worked analysis answers for no incident that a learner can choose', () => {
  const urls = incidents.map(({ url }) => url);
  for (const url of [workedReport.url, ...workedReport.otherUrls]) expect(urls).not.toContain(url);
});

test('the opening is short, and teaches the assumption, the moment that disproved it, and its name', () => {
  expect(countWords(why.join(' '))).toBeLessThanOrEqual(130);
  expect(why.join(' ')).toMatch(/took for granted.*proved it false.*textbook name/);
});

test('each worked answer is as long as a learner’s must be', () => {
  for (const { answer } of Object.values(workedAnswers))
    expect(countWords(answer)).toBeGreaterThanOrEqual(leastWordsPerAnswer);
});
