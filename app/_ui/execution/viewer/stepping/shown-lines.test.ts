import { expect, it } from 'vitest';
import { paidTwice, paidTwiceCited } from '#content/katas/idempotent-payments/words/testing/paid-twice.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Shown } from '#ui/execution/story/execution.ts';
import { allLines, shortLines, storyOf } from './shown-lines.ts';

const message = { id: 0, from: 0, to: 1 };
const on = (node: number, more: Partial<TraceEvent> = {}): TraceEvent => ({
  at: 0,
  node,
  kind: 'local',
  state: {},
  ...more,
});
/** Node 2 has no part in what breaks at event 3. */
const shown: Shown = {
  trace: {
    nodes: 3,
    events: [on(0, { kind: 'send', message }), on(2), on(0), on(1, { kind: 'receive', message }), on(1)],
  },
  violatedAt: 3,
  causes: [3],
};
const none = new Set<number>();
const shortOf = (shown: Shown) => {
  const story = storyOf(shown);
  return shortLines(story, allLines(story, none)).map((line) => (line.kind === 'event' ? line.index : line));
};

it('the viewer first lists only the events that led to the violation', () => {
  expect(shortOf(shown)).toEqual([0, 3]);
});

it('the viewer lists every event if no rule broke', () => {
  expect(shortOf({ trace: shown.trace, causes: [] })).toEqual([0, 1, 2, 3, 4]);
});

it('the viewer offers no shorter story if every event led to the violation', () => {
  const story = storyOf({ ...shown, trace: { nodes: 1, events: [on(0), on(0)] }, violatedAt: 1, causes: [0, 1] });
  const all = allLines(story, none);
  expect(shortLines(story, all)).toBe(all);
});

it('the viewer lists a payment’s calls, and any other cited events', () => {
  const get = { id: 1, from: 0, to: 1, type: 'get' };
  const events = [on(0, { sent: [get] }), on(1, { kind: 'receive', message: get }), on(0), on(0)];
  const payments = { nodes: 3, lanes: ['Request A', 'Store', 'Processor'], events };
  expect(shortOf({ trace: payments, violatedAt: 3, causes: [3] })).toEqual([1, 3]);
});

it('a handler’s console output gets a row among its calls', () => {
  const events = paidTwice.events.with(4, { ...paidTwice.events[4]!, console: 'no record' });
  const story = storyOf({ ...paidTwiceCited, trace: { ...paidTwice, events } });
  const rows = shortLines(story, allLines(story, new Set()));
  expect(rows.map((row) => row.kind === 'event' && row.index)).toEqual([2, 3, 4, 6, 7, 10, 12, 13]);
});
