import { expect, test } from 'vitest';
import { sceneOf } from '#ui/execution/story/scene.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { electionRows, isUnsaved } from './rows.ts';

const state = (currentTerm: number, votedFor: number | null, role = 'Follower') => ({
  currentTerm,
  votedFor,
  state: role,
});
const disk = (currentTerm: number, votedFor: number | null) => ({ disk: { currentTerm, votedFor } });
const event = (rest: Partial<TraceEvent>): TraceEvent => ({
  at: 41.7,
  node: 0,
  kind: 'timer',
  state: state(1, null),
  ledger: disk(1, null),
  ...rest,
});
const row = (rest: Partial<TraceEvent>) => electionRows(sceneOf({ nodes: 3, events: [event(rest)] }))[0]!;

test('a row shows the time, the node, the event, its messages and the node’s state', () => {
  const asked = { id: 1, from: 1, to: 0, type: 'RequestVote', body: { term: 1 } };
  const granted = { id: 2, from: 0, to: 1, type: 'RequestVoteReply', body: { term: 1, voteGranted: true } };
  expect(row({ kind: 'receive', message: asked, sent: [granted], state: state(1, 1), ledger: disk(1, 1) })).toEqual({
    at: '41.7',
    node: 0,
    event: 'RequestVote from 1',
    sent: 'grants 1',
    term: { memory: '1' },
    votedFor: { memory: '1' },
    role: 'Follower',
  });
});

test('the disk’s value appears beside memory’s only if they differ', () => {
  expect(row({ state: state(1, 2) })).toMatchObject({ term: { memory: '1' }, votedFor: { memory: '2', disk: 'null' } });
  expect(row({ state: state(0, null), ledger: { disk: null } })).toMatchObject({
    term: { memory: '0' },
    votedFor: { memory: 'null' },
  });
  expect(row({ state: state(1, 0), ledger: { disk: null } })).toMatchObject({
    term: { memory: '1', disk: 'empty' },
    votedFor: { memory: '0', disk: 'empty' },
  });
});

test('a crashed node’s row shows only its disk', () => {
  const crashed = row({ kind: 'crash', state: state(5, 1, 'Leader'), ledger: disk(5, 1) });
  expect(crashed).toMatchObject({ event: 'crash', term: { memory: null, disk: '5' }, role: 'down' });
  expect(row({ kind: 'crash', ledger: { disk: null } }).term).toEqual({ memory: null });
});

test('memory counts as unsaved if the disk differs, but not after a crash', () => {
  expect(isUnsaved([row({ state: state(1, 2) })])).toBe(true);
  expect(isUnsaved([row({}), row({ kind: 'crash' })])).toBe(false);
});

test('a row shows a hostile state as harmless text', () => {
  const odd = row({ state: { currentTerm: 1, votedFor: '\u202e2', state: 'Leader' }, ledger: undefined });
  expect(odd.votedFor.memory).toBe('⟨U+202E⟩2');
  expect(row({ state: { currentTerm: 1 }, ledger: { disk: [] } })).toMatchObject({ role: '–' });
});
