import { expect, it } from 'vitest';
import type { Rubric } from '#content/prose/rubric.ts';
import { markedCount, nextLine } from './marks.ts';

const rubric: Rubric = {
  lines: ['a', 'b', 'c'].map((id) => ({ id, text: id, lookFor: [] })),
  model: '',
  traps: [],
};

it('marking moves on to the next unmarked line, wrapping around', () => {
  expect(nextLine(rubric, { a: 'met' }, 'a')).toBe('b');
  expect(nextLine(rubric, { a: 'met', b: 'partly' }, 'a')).toBe('c');
  expect(nextLine(rubric, { b: 'met', c: 'met' }, 'c')).toBe('a');
});

it('marking a fully marked rubric moves down line by line, and stops at the last', () => {
  const all = { a: 'met', b: 'met', c: 'missing' } as const;
  expect(nextLine(rubric, all, 'a')).toBe('b');
  expect(nextLine(rubric, all, 'c')).toBe('c');
});

it('only marks on the rubric’s own lines count', () => {
  expect(markedCount(rubric, { a: 'met', stranger: 'met' })).toBe(1);
});
