import { expect, test } from 'vitest';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { linesOf } from '#ui/execution/story/fold.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';

const state = { currentTerm: 1, votedFor: 0, state: 'Follower' };
const beat = (id: number, to: number, arrives: number[]) => ({ id, from: 0, to, type: 'AppendEntries', arrives });
const timer = (at: number, ...sent: TraceMessage[]): TraceEvent => ({ at, node: 0, kind: 'timer', state, sent });
const receive = (at: number, message: TraceMessage): TraceEvent => ({ at, node: 1, kind: 'receive', state, message });
const outcomes = (trace: Trace) => trace.events.map((_, index) => tellingOf(trace).event(index).outcome);

test('the story says which messages were lost, slow and duplicated', () => {
  const twice = beat(0, 1, [90, 95]);
  expect(
    outcomes({ nodes: 3, events: [timer(10, twice, beat(1, 2, [])), receive(90, twice), receive(95, twice)] }),
  ).toEqual([
    'sends heartbeats to 1 and 2; its message to node 2 is lost',
    'the message was slow: it took 80 ms',
    'the message is a duplicate',
  ]);
});

test('the story says when a partition begins and ends, even among collapsed events', () => {
  const cuts = [0, 1].map((from) => ({ from, to: 1 - from, since: 55, until: 120 }));
  const trace = { nodes: 2, cuts, events: Array.from({ length: 20 }, (_, index) => timer(index * 10)) };
  const told = linesOf(trace, new Set()).flatMap((line) => (line.kind === 'event' ? outcomes(trace)[line.index] : []));
  expect(told).toEqual(['', 'by now the network is partitioned: 0 is cut off from 1', 'by now the network has healed']);
});

test('the story names each group of a partition with more than two', () => {
  const apart = [
    [0, 2],
    [1, 2],
    [0, 3],
    [1, 3],
    [2, 3],
  ] as const;
  const cuts = apart.flatMap(([from, to]) => [
    { from, to, since: 5 },
    { from: to, to: from, since: 5 },
  ]);
  expect(outcomes({ nodes: 4, cuts, events: [timer(10)] })).toEqual([
    'by now the network is partitioned into the groups (0 and 1), (2) and (3)',
  ]);
});

test('the story calls no message lost if the trace does not say so', () => {
  const events = [timer(10, { ...beat(0, 1, []), arrives: undefined }), { ...timer(500), node: 1 }];
  expect(outcomes({ nodes: 2, events })[0]).toBe('sends heartbeats to 1');
});
