import { expect, test } from 'vitest';
import { matching, slashAt } from './use-remark-box.ts';

const atEnd = (text: string) => slashAt(text, text.length);

test('a slash at the start of a word searches the remarks for the words after it', () => {
  expect(atEnd('/')).toEqual({ start: 0, words: '' });
  expect(atEnd('Good.\n/on disk')).toEqual({ start: 6, words: 'on disk' });
  expect(slashAt('Good. /vote and more', 11)).toEqual({ start: 6, words: 'vote' });
});

test('a slash in ordinary text starts no search', () => {
  for (const text of ['and/or', 'this / that', 'see https://example.org', 'in /api/runs', '/vote\n'])
    expect(atEnd(text), text).toBeNull();
});

test('a remark matches if it holds every word', () => {
  const remarks = [{ text: 'Is the vote on DISK?' }, { text: 'A naïve vote (.*)' }];
  expect(matching(remarks, '')).toEqual(remarks);
  expect(matching(remarks, 'disk vote ')).toEqual([remarks[0]]);
  expect(matching(remarks, 'naive (.*')).toEqual([remarks[1]]);
});
