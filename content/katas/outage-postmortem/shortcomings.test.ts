import { expect, test } from 'vitest';
import { goodGithubAnalysis } from './samples/good-github-2018-10-21.ts';
import { shortcomingsOf } from './shortcomings.ts';
import { analysisSchema } from './structure.ts';

const good = analysisSchema.parse(goodGithubAnalysis);
const words = (count: number) => 'word '.repeat(count);

test('a complete analysis lacks nothing', () => {
  expect(shortcomingsOf(good)).toEqual([]);
  expect(shortcomingsOf({ ...good, claims: undefined, concepts: ['quorums'] })).toEqual([]);
});

test('an unfinished analysis is marked with everything that it lacks', () => {
  expect(
    shortcomingsOf({
      ...good,
      answers: [words(90), words(90), words(20), words(20), words(5), ''],
      quotation: '',
      claims: good.claims!.slice(2),
    }),
  ).toEqual([
    'It makes no claim for questions 1 and 2.',
    'Answers 5 and 6 have fewer than 20 words.',
    'It has 225 words instead of 400 to 1,200.',
    'The quotation is missing.',
  ]);
});
