import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readWording } from '../kata-files/read-vocabulary.ts';
import { paidTwice } from '../katas/idempotent-payments/words/testing/paid-twice.ts';
import { twoLeaders } from '../katas/raft-election/words/testing/two-leaders.ts';
import { viewerWords } from '../testing/javascript-words.ts';
import { sentenceIn, spelt, valueInLine } from './spelling.ts';

const wordingOf = (slug: string) => readWording(join(import.meta.dirname, '../katas', slug), 'python')!;

test.each([
  ['raft-election', twoLeaders, 'voted_for'],
  ['idempotent-payments', paidTwice, 'None'],
])('the viewer describes a Python trace of %s without JavaScript’s names', (slug, trace, expected) => {
  const javaScript = /\b(?:[a-z]+[A-Z]\w*|[A-Z]+_[A-Z]+|null|true|false)\b/g;
  const words = viewerWords({ ...trace, spelling: wordingOf(slug).spelling });
  expect(viewerWords(trace)).toMatch(javaScript);
  expect(words.match(javaScript)).toBeNull();
  expect(words).toContain(expected);
});

test('the viewer never respells a learner’s text, or a name that every object inherits', () => {
  const trace = { nodes: 1, events: [], spelling: { null: 'None' } };
  expect([null, 'null', 3].map((value) => valueInLine(trace, value, 9))).toEqual(['None', 'null', '3']);
  expect(sentenceIn(trace, 'key is null, not "null"')).toBe('key is None, not "null"');
  expect(sentenceIn(trace, 'ValueError: null')).toBe('ValueError: null');
  expect(spelt(trace, 'constructor')).toBe('constructor');
});
