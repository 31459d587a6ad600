import { expect, it } from 'vitest';
import { writingState, type ReviewSummary, type WritingState } from '#domain/work/writing/state.ts';
import { mayResubmit, mayReview, maySeeKey, maySelfAssess } from './policy.ts';

const writer = { id: 'ada', name: 'Ada', email: 'ada@example.test', operator: false };
const reader = { ...writer, id: 'ben' };
const alone = { hasReviewer: false, instructs: false };
const taught = { ...alone, hasReviewer: true };

const review = (outcome: ReviewSummary['outcome'], ms = 0, id = 'a'): ReviewSummary => ({
  id,
  outcome,
  selfAssessed: false,
  cohortIds: [],
  by: 'Ben',
  reasons: '',
  at: new Date(ms),
});

const states = [
  writingState(false, []),
  writingState(true, []),
  writingState(true, [review('returned')]),
  writingState(true, [review('accepted')]),
];

/** The states of the writer's text in which `may` allows its step. */
const allowedIn = (may: (text: { accountId: string; state: WritingState }) => { kind: string }) =>
  states.filter((state) => may({ accountId: writer.id, state }).kind === 'allowed').map(({ kind }) => kind);

it('an instructor reviews any finished text but their own', () => {
  expect(allowedIn((text) => mayReview(reader, { ...text, ...taught, instructs: true }))).toEqual([
    'waiting',
    'returned',
    'accepted',
  ]);
  expect(allowedIn((text) => mayReview(writer, { ...text, ...taught, instructs: true }))).toEqual([]);
});

it('only a writer without a cohort assesses their text, and only once', () => {
  expect(allowedIn((text) => maySelfAssess(writer, { ...text, ...alone }))).toEqual(['waiting']);
  expect(allowedIn((text) => maySelfAssess(writer, { ...text, ...taught }))).toEqual([]);
  expect(allowedIn((text) => maySelfAssess(reader, { ...text, ...alone }))).toEqual([]);
});

it('a writer sees a finished text’s key unless they must wait, but never during an attempt', () => {
  const seenIn = (terms: Parameters<typeof maySeeKey>[1]) =>
    states.filter((state) => maySeeKey(state, terms)).map(({ kind }) => kind);
  expect(seenIn({ wait: null, attemptOpen: false })).toEqual(['waiting', 'returned', 'accepted']);
  expect(seenIn({ wait: { closeMs: 1, untilAccepted: false }, attemptOpen: false })).toEqual([]);
  expect(seenIn({ wait: null, attemptOpen: true })).toEqual([]);
});

it('a writer cannot replace a waiting or accepted text', () => {
  expect(allowedIn(({ state }) => mayResubmit(state))).toEqual(['incomplete', 'returned']);
});

it('the latest review decides in any order, even within one millisecond', () => {
  const earlier = review('accepted', 1, 'b');
  for (const later of [review('returned', 2, 'a'), review('returned', 1, 'c')]) {
    expect(writingState(true, [earlier, later]).kind).toBe('returned');
    expect(writingState(true, [later, earlier]).kind).toBe('returned');
  }
});
