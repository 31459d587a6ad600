import { expect, test } from 'vitest';
import { keys } from './keys/keys.ts';
import { isNearCopy } from './near-copy.ts';
import { goodResolverAnalysis } from './samples/good-cloudflare-1111-2023-10-04.ts';
import { goodGithubAnalysis } from './samples/good-github-2018-10-21.ts';
import type { Analysis } from './structure.ts';

const textOf = (answers: string[]) => ({ answers: answers as Analysis['answers'] });
const github = goodGithubAnalysis.answers;
const resolver = goodResolverAnalysis.answers;

test.each([
  ['the same answers', github],
  ['the answers in another order', github.toReversed()],
  ['other case and punctuation', github.map((text) => text.toUpperCase().replaceAll('.', ';'))],
  ['invisible characters', github.map((text) => text.replaceAll('e', 'e\u200B'))],
  ['every eighth word changed', github.map((text) => text.replaceAll(/((?:\S+\s+){7})\S+/g, '$1other'))],
  ['as much padding again', github.map((text, index) => `${text} ${resolver[index]}`)],
])('a text with %s is a copy', (_, answers) => {
  expect(isNearCopy(textOf(answers), [textOf(github)])).toBe(true);
});

test('a writer may reuse the answers on time and consensus', () => {
  expect(isNearCopy(textOf(resolver.with(2, github[2]!).with(4, github[4]!)), [textOf(github)])).toBe(false);
});

test('no incident’s model answers pass for a copy of another’s', () => {
  const texts = keys.map(({ questions }) => textOf(questions.map(({ answer }) => answer)));
  expect(texts.filter((text, index) => isNearCopy(text, texts.slice(0, index)))).toEqual([]);
});
