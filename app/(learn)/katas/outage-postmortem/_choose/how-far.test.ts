import { expect, it } from 'vitest';
import { countsAlready, howFar } from './how-far.ts';

const at = (minute: number) => new Date(Date.UTC(2026, 0, 1, 0, minute));
const review = { id: 'r', cohortIds: [], selfAssessed: false, by: 'Ada', reasons: '', at: at(9) };
const accepted = { kind: 'accepted', review: { ...review, outcome: 'accepted' } } as const;
const returned = { kind: 'returned', review: { ...review, outcome: 'returned' } } as const;
const writing = (id: string, state: Parameters<typeof howFar>[1][number]['state'], minute: number, incident = 'a') => ({
  id,
  incident,
  state,
  createdAt: at(minute),
});

it('an incident without writings has no progress', () => {
  expect(howFar('a', [], null)).toEqual({ kind: 'none' });
  expect(howFar('a', [writing('1', accepted, 1, 'b')], 'b')).toEqual({ kind: 'none' });
});

it('an incident is open while it has an open attempt', () => {
  expect(howFar('a', [writing('1', accepted, 1)], 'a')).toEqual({ kind: 'open' });
});

it('the newest writing decides an incident’s progress, in any list order', () => {
  const both = [writing('1', returned, 1), writing('2', { kind: 'waiting' }, 2)];
  expect(howFar('a', both, null)).toEqual({ kind: 'waiting', id: '2' });
  expect(howFar('a', both.toReversed(), null)).toEqual({ kind: 'waiting', id: '2' });
  expect(howFar('a', [writing('3', { kind: 'incomplete' }, 3)], null)).toEqual({ kind: 'incomplete', id: '3' });
});

it('an accepted incident stays accepted after later writings', () => {
  expect(howFar('a', [writing('1', accepted, 1), writing('2', returned, 2)], null)).toEqual({
    kind: 'accepted',
    id: '1',
  });
});

it('an analysis from before the opening is marked early, until a later one is accepted', () => {
  const old = writing('1', accepted, 1);
  expect(howFar('a', [old], null, +at(2))).toEqual({ kind: 'accepted', id: '1', early: true });
  expect(howFar('a', [old, writing('2', accepted, 3)], null, +at(2))).toEqual({ kind: 'accepted', id: '2' });
});

it('an incident already counts once an analysis is accepted or awaits review', () => {
  const counts = (state: Parameters<typeof writing>[1]) => countsAlready(howFar('a', [writing('1', state, 1)], null));
  expect(counts(accepted)).toBe(true);
  expect(counts({ kind: 'waiting' })).toBe(true);
  expect(counts(returned)).toBe(false);
});
