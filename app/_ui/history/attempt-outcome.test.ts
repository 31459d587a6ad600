import { expect, test } from 'vitest';
import type { End } from '#contract/attempt/attempt.ts';
import { outcomeOf, type OutcomeFacts } from './attempt-outcome.tsx';

const facts: OutcomeFacts = {
  mode: 'timed',
  state: { kind: 'ended', end: 'handed-in' },
  passed: null,
  submissions: 2,
  last: 'failed',
  prose: false,
};
const ended = (end: End) => ({ kind: 'ended', end }) as const;

test('a running attempt shows as open, regardless of its results', () => {
  expect(outcomeOf({ ...facts, state: { kind: 'open' }, passed: { inTime: true, whole: true } })).toBe('open');
  expect(outcomeOf({ ...facts, state: { kind: 'expiring' } })).toBe('expiring');
});

test.each(['handed-in', 'expired'] as const)(
  'an attempt that passed in time shows as passed if it ends as %s',
  (end) => {
    expect(outcomeOf({ ...facts, state: ended(end), passed: { inTime: true, whole: true } })).toBe('passed');
  },
);

test('a given-up timed attempt never shows as passed, but abandoned practice keeps its pass', () => {
  const left = { ...facts, state: ended('abandoned') };
  expect(outcomeOf(left)).toBe('given-up');
  expect(outcomeOf({ ...left, passed: { inTime: true, whole: true } })).toBe('given-up');
  expect(outcomeOf({ ...left, mode: 'practice' })).toBe('ended');
  expect(outcomeOf({ ...left, mode: 'practice', passed: { inTime: true, whole: true } })).toBe('passed');
});

test('the history distinguishes a partial pass from a whole one', () => {
  expect(outcomeOf({ ...facts, passed: { inTime: true, whole: false } })).toBe('part-passed');
});

test('the history distinguishes a pass in overtime from one in time', () => {
  expect(outcomeOf({ ...facts, state: ended('expired'), passed: { inTime: false, whole: true } })).toBe(
    'passed-in-overtime',
  );
});

test.each(['right-so-far', 'not-started'] as const)('an attempt that ends on %s is unfinished', (last) => {
  expect(outcomeOf({ ...facts, last })).toBe('unfinished');
  expect(outcomeOf({ ...facts, last, passed: { inTime: true, whole: true } })).toBe('passed');
});

test('an attempt without a pass shows how it ended', () => {
  expect(outcomeOf({ ...facts, state: ended('expired') })).toBe('expired');
  expect(outcomeOf(facts)).toBe('not-passed');
  expect(outcomeOf({ ...facts, submissions: 0 })).toBe('nothing-handed-in');
  expect(outcomeOf({ ...facts, submissions: 0, prose: true })).toBe('handed-in');
});
