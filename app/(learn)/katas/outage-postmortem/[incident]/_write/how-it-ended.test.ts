import { expect, it } from 'vitest';
import type { AttemptState } from '#domain/attempt/state.ts';
import type { WritingState } from '#domain/work/writing/state.ts';
import { howItEnded } from './how-it-ended.ts';

const ended = (end: Extract<AttemptState, { kind: 'ended' }>['end']) => ({
  id: 'a1',
  state: { kind: 'ended' as const, end, endedAt: new Date(0) },
});
const review = {
  id: 'r',
  outcome: 'returned',
  cohortIds: [],
  selfAssessed: false,
  by: 'I',
  reasons: '',
  at: new Date(0),
} as const;

it('the page links to the drafts if the deadline found nothing to submit', () => {
  const { sentence, see } = howItEnded(ended('expired'), null);
  expect(sentence).toBe(
    'Time ran out. Your text was empty or couldn’t be submitted. Any saved versions are in your history.',
  );
  expect(see).toBe('/attempts/a1');
});

it('the page links to the drafts of an abandoned attempt', () => {
  expect(howItEnded(ended('abandoned'), null)).toMatchObject({ see: '/attempts/a1' });
});

it.each<[WritingState, RegExp]>([
  [{ kind: 'incomplete' }, /fewer than 200 words.*can’t be accepted/],
  [{ kind: 'waiting' }, /not checked yet/],
  [{ kind: 'returned', review }, /resubmit/],
  [{ kind: 'accepted', review: { ...review, outcome: 'accepted' } }, /Accepted/],
])('the page links to a submitted analysis whose state is %j', (state, sentence) => {
  expect(howItEnded(ended('handed-in'), { id: 'w1', state, words: 199 })).toEqual({
    sentence: expect.stringMatching(sentence) as string,
    see: '/writings/w1',
  });
});

it('the page does not call an analysis too short if an older release left it unreviewed', () => {
  const { sentence } = howItEnded(ended('expired'), { id: 'w1', state: { kind: 'incomplete' }, words: 429 });
  expect(sentence).toBe('Time ran out. Your analysis was unfinished, so it’s saved but can’t be accepted.');
});
