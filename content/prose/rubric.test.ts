import { expect, it } from 'vitest';
import { assess, type Mark, type Rubric } from './rubric.ts';

const rubric = (lines: number): Rubric => ({
  lines: Array.from({ length: lines }, (_, index) => ({ id: `l${index}`, text: '', lookFor: [] })),
  model: '',
  traps: [],
});
const marked = (...marks: Mark[]) =>
  assess(rubric(marks.length), Object.fromEntries(marks.map((mark, index) => [`l${index}`, mark])));

it('a review is unfinished while a line is unmarked', () => {
  expect(assess(rubric(2), { l1: 'met', other: 'met' })).toEqual({ kind: 'unfinished', unmarked: ['l0'] });
});

it('a review accepts a text if no line is missing and two thirds are met', () => {
  expect(marked('met', 'met', 'partly')).toEqual({ kind: 'assessed', outcome: 'accepted' });
  expect(marked('met', 'met', 'met', 'met', 'partly', 'partly')).toEqual({ kind: 'assessed', outcome: 'accepted' });
});

it('a review returns the text if a line is missing or too few are met', () => {
  expect(marked('met', 'met', 'missing')).toEqual({ kind: 'assessed', outcome: 'returned' });
  expect(marked('met', 'met', 'met', 'partly', 'partly', 'partly')).toEqual({ kind: 'assessed', outcome: 'returned' });
});
