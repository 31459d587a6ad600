import { expect, test } from 'vitest';
import type { Rubric } from '#content/prose/rubric.ts';
import { proseSchema, type Prose } from '#contract/attempt/draft.ts';
import { merge } from '../drafting/merge-texts.ts';
import { assessmentShape, proseOfReview, remarksOf, reviewOf, reviewShape } from './review-prose.ts';

const rubric: Rubric = {
  lines: ['q1', 'q2'].map((id) => ({ id, text: '', lookFor: [] })),
  model: '',
  traps: [],
};
const draft = { marks: { q1: 'met' as const }, remarks: { q2: 'How much?', '': 'Well put.' }, reasons: 'The figures.' };

test('a whole review survives a round trip through its draft', () => {
  const prose = proseOfReview(draft);
  expect(proseSchema.parse(prose)).toEqual(prose);
  expect(reviewOf(prose)).toEqual(draft);
  expect(reviewOf(null)).toEqual({ marks: {}, remarks: {}, reasons: '' });
});

test('an empty remark stays in the draft but is not sent', () => {
  const begun = reviewOf(proseOfReview({ ...draft, remarks: { q1: ' \n', '': 'Good.' } }));
  expect(begun.remarks).toEqual({ q1: ' \n', '': 'Good.' });
  expect(remarksOf(begun)).toEqual([{ line: '', text: 'Good.' }]);
});

test.each<Prose>([
  { 'mark q1': 'excellent', 'mark q2': null },
  { 'mark q1': ['met'], 'remark q1': ['a'], reasons: null },
  { marks: 'met', 'marks q1': 'met', answer: 'x' },
])('a review ignores the malformed parts of %j', (prose) => {
  expect(reviewOf(prose)).toEqual({ marks: {}, remarks: {}, reasons: '' });
});

test('a rubric line may have a name that is special in JavaScript', () => {
  const { marks } = reviewOf({ 'mark __proto__': 'met', 'mark constructor': 'missing' });
  expect(Object.entries(marks)).toEqual([
    ['__proto__', 'met'],
    ['constructor', 'missing'],
  ]);
  expect(Object.getPrototypeOf(marks)).toBe(Object.prototype);
});

test('a conflict in a review is resolved per mark and per remark', () => {
  const shape = reviewShape(rubric);
  const theirs = proseOfReview({ marks: { q1: 'missing', q2: 'met' }, remarks: { q2: 'Theirs.' }, reasons: '' });
  const left = shape.read(theirs);
  const right = shape.read(proseOfReview(draft));
  expect(right).toEqual(['The figures.', 'Met', '', '', 'How much?', 'Well put.']);
  expect(shape.names).toEqual([
    'Reasons',
    'Line 1',
    'Remark on line 1',
    'Line 2',
    'Remark on line 2',
    'Overall remark',
  ]);
  const both = shape.names.indexOf('Remark on line 2');
  expect(reviewOf(shape.write(merge(left, right, { [both]: 'both' })))).toEqual({
    marks: { q1: 'met', q2: 'met' },
    remarks: { q2: 'Theirs.\n\nHow much?', '': 'Well put.' },
    reasons: 'The figures.',
  });
});

test('two conflicting marks cannot both be kept', () => {
  const { names, isMark } = reviewShape(rubric);
  expect(names.filter((_name, field) => isMark?.(field))).toEqual(['Line 1', 'Line 2']);
});

test('a self-assessment’s draft holds only its marks', () => {
  const shape = assessmentShape(rubric);
  expect(shape.names).toEqual(['Line 1', 'Line 2']);
  expect(shape.read({ 'mark q2': 'partly', reasons: 'x' })).toEqual(['', 'Partly']);
  expect(shape.write(['Met', ''])).toEqual({ 'mark q1': 'met' });
  expect([0, 1].every((field) => shape.isMark?.(field))).toBe(true);
});
