import { expect, test } from 'vitest';
import { localEvent, traceOf } from '#content/words/testing/traces.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { linesOf, type Line } from './fold.ts';

const state = (role: string): TraceEvent['state'] => ({ currentTerm: 1, votedFor: 0, state: role });
const start = (node: number, role: string): TraceEvent => ({ at: 0, node, kind: 'start', state: state(role) });
const beat = (at: number): TraceEvent[] => {
  const message = { id: at, from: 0, to: 1, type: 'AppendEntries' };
  return [
    { at, node: 0, kind: 'timer', state: state('Leader'), sent: [message] },
    { at: at + 1, node: 1, kind: 'receive', message, state: state('Follower') },
  ];
};
const beating = (beats: number): Trace => ({
  nodes: 2,
  events: [
    start(0, 'Leader'),
    start(1, 'Follower'),
    ...Array.from({ length: beats }, (_, beat_) => beat(10 + 50 * beat_)).flat(),
  ],
});
const inShort = (line: Line) => (line.kind === 'event' ? line.index : line.what);
const none = new Set<number>();

test('heartbeats that change nothing fold into one line with their count', () => {
  expect(linesOf(beating(24), none)).toEqual([
    { kind: 'event', index: 0 },
    { kind: 'event', index: 1 },
    { kind: 'fold', first: 2, last: 49, events: 48, what: '24 heartbeats of node 0' },
  ]);
});

test('folded heartbeats are called answered only if all of them are', () => {
  const answer = (at: number): TraceEvent => {
    const message = { id: at, from: 1, to: 0, type: 'AppendEntriesReply' };
    return { at, node: 0, kind: 'receive', message, state: state('Leader') };
  };
  const folded = (...answers: TraceEvent[]) =>
    linesOf({ nodes: 2, events: [...beating(2).events, ...answers] }, none).at(-1);
  expect(folded(answer(70), answer(71))).toMatchObject({ what: '2 answered heartbeats of node 0' });
  expect(folded(answer(70))).toMatchObject({ what: '2 heartbeats of node 0' });
});

test('a cited event keeps its line, and the rest folds around it', () => {
  const lines = linesOf(beating(24), new Set([20]));
  expect(lines.map(inShort)).toEqual([0, 1, '9 heartbeats of node 0', 20, '15 heartbeats of node 0']);
});

test('a short run of heartbeats stays unfolded, and so does one that changes something', () => {
  expect(linesOf(beating(1), none).every(({ kind }) => kind === 'event')).toBe(true);
  const steps = beating(10);
  steps.events[10] = { ...steps.events[10]!, state: state('Follower') };
  expect(linesOf(steps, none)).toContainEqual({ kind: 'event', index: 10 });
});

test('each of 50,000 events is in exactly one line, in order', () => {
  const trace = beating(25_000);
  const lines = linesOf(trace, new Set([7, 30_000]));
  const counted = lines.flatMap((line) => (line.kind === 'event' ? [line.index, line.index] : [line.first, line.last]));
  expect(counted).toEqual(counted.toSorted((a, b) => a - b));
  expect(lines.reduce((sum, line) => sum + (line.kind === 'event' ? 1 : line.events), 0)).toBe(trace.events.length);
});

test('a process that only counts is folded only after a long run', () => {
  const count = (at: number) => localEvent(at, 0, { lamport: at + 1, vector: [at + 1] });
  const counting = (length: number) => traceOf(1, ...Array.from({ length }, (_, at) => count(at)));
  expect(linesOf(counting(10), none)).toHaveLength(10);
  expect(linesOf(counting(256), new Set([255])).map(inShort)).toEqual([0, '254 local events', 255]);
});
