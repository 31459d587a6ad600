import { expect, test } from 'vitest';
import type { ReviewState } from '#content/standing/work.ts';
import { reasonWords, reviewWords } from './counting-words.ts';

const submittedAt = new Date('2026-11-12');
const at = new Date('2026-11-14');
const said = (review: ReviewState) => {
  const words = reviewWords(review, submittedAt);
  return `${words.before} ${words.at === submittedAt ? 'submitted' : 'reviewed'}${words.after}`;
};
const instructor = { kind: 'instructor', name: 'A. Okonkwo' } as const;
const writer = { kind: 'writer' } as const;

test('accepted work says who accepted it', () => {
  expect(said({ kind: 'accepted', at, by: instructor })).toBe('Accepted reviewed by A. Okonkwo');
  expect(said({ kind: 'accepted', at, by: writer })).toBe('Self-checked and accepted reviewed');
});

test('work that awaits review says who must review it, and since when it has waited', () => {
  expect(said({ kind: 'waiting', for: 'instructor' })).toBe('Awaiting review since submitted');
  expect(said({ kind: 'waiting', for: 'writer' })).toBe('Ready to check since submitted');
});

test('an unfinished attempt is labelled unfinished, unless the learner gave up', () => {
  const submission = { unfinished: 'right-so-far' } as const;
  expect(reasonWords({ counting: { kind: 'does-not-count', why: 'not-passed' }, submission })).toBe('unfinished');
  expect(reasonWords({ counting: { kind: 'does-not-count', why: 'given-up' }, submission })).toBe('ended early');
});

test('evidence shows a reason only if it does not count', () => {
  expect(reasonWords({ counting: { kind: 'counts' } })).toBeNull();
  expect(reasonWords({ counting: { kind: 'waits' } })).toBeNull();
  expect(reasonWords({ counting: { kind: 'does-not-count', why: 'overtime' } })).toBe('in overtime');
});
