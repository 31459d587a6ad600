import { expect, it } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';
import { leadersInWords } from './words.ts';

const event = (node: number, state: string, currentTerm: number): TraceEvent => ({
  at: 0,
  node,
  kind: 'timer',
  state: { state, currentTerm, votedFor: null },
});
const told = (...events: TraceEvent[]): string => leadersInWords(sceneOf({ nodes: 3, events }));

it('the summary says why a run had no leader', () => {
  expect(told(event(0, 'Follower', 0))).toBe('No node asked for votes, so none became leader.');
  const sent = [{ id: 0, from: 0, to: 1, type: 'RequestVote' }];
  expect(told({ ...event(0, 'Candidate', 1), sent })).toBe('Nodes asked for votes, but none became leader.');
});

it('the summary names each leader once, or counts them if there are many', () => {
  expect(told(event(1, 'Leader', 1), event(1, 'Leader', 1), event(2, 'Leader', 2))).toBe(
    'Node 1 led term 1, then node 2 led term 2.',
  );
  expect(told(...[1, 2, 3, 4].map((term) => event(0, 'Leader', term)))).toBe('A node became leader 4 times.');
});
