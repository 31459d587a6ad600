import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { adjustmentSchema, type TypedAdjustment } from './adjustment.ts';

const someLearner = () => ({ id: randomUUID(), mark: '', points: 0 });
const usual = { cohort: randomUUID(), assignment: 'raft', learners: [someLearner()], points: '1', reason: 'Why.' };
const read = (typed: Partial<TypedAdjustment>) => adjustmentSchema.safeParse({ ...usual, ...typed });
const faultOf = (typed: Partial<TypedAdjustment>) => read(typed).error?.issues[0]?.message;

test.each([
  ['0', 0],
  ['7,5', 7.5],
  ['7.25', 7.25],
  [',5', 0.5],
  ['1,00', 1],
  [' 012\u00a0', 12],
  ['1000', 1000],
])('“%s” is %d points', (points, expected) => expect(read({ points }).data?.points).toBe(expected));

test.each(['1e1', '0x10', '-1', '+2', '7 5', '7, 5', '7,', ',', '7.125', '1.000,5', '50%', '1/2', 'NaN', '1²'])(
  '“%s” is no number of points',
  (points) => expect(faultOf({ points })).toMatch(/^Enter points as a number/),
);

test.each(['1,000', '1.000', '1 000'])('the site does not guess what “%s” means', (points) =>
  expect(faultOf({ points })).toBe('Enter 1 or 1000, without a separator.'),
);

test('blank points are not 0', () => {
  expect(faultOf({ points: ' ' })).toBe('Enter the points.');
});

test('a reason is one short paragraph that shows something', () => {
  expect(read({ reason: ' Ill.\r\n\r\nSee\0\tnote. ' }).data?.reason).toBe('Ill. See note.');
  expect(faultOf({ reason: ' \u200b' })).toBe('Write a reason first.');
  expect(faultOf({ reason: 'x'.repeat(501) })).toBe('Keep a reason to 500 characters or fewer.');
});

test('an adjustment names 1 to 2,000 learners, each once', () => {
  expect(faultOf({ learners: [] })).toBe('Tick at least one learner.');
  expect(faultOf({ learners: [...usual.learners, ...usual.learners] })).toBe('Name each learner once.');
  expect(faultOf({ learners: Array.from({ length: 2001 }, someLearner) })).toMatch(/at most 2,000/);
});
