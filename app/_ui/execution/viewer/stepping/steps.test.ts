import { expect, it } from 'vitest';
import { paidTwice } from '#content/katas/idempotent-payments/words/testing/paid-twice.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Line } from '#ui/execution/story/fold.ts';
import { alongLane, isShown, laneOfDigit, latestOnLane, nextOfMessage, placeOf } from './steps.ts';

const message = { id: 7, from: 0, to: 1 };
const on = (node: number, more: Partial<TraceEvent> = {}): TraceEvent => ({
  at: 0,
  node,
  kind: 'local',
  state: {},
  ...more,
});
const trace: Trace = {
  nodes: 3,
  events: [on(0, { sent: [message] }), on(1), on(0), on(1, { kind: 'receive', message }), on(0), on(1)],
};
const event = (index: number): Line => ({ kind: 'event', index });
/** Events 1 to 3 are folded; 5 is not shown. */
const lines: Line[] = [event(0), { kind: 'fold', first: 1, last: 3, events: 3, what: '3 timers' }, event(4)];

it('the viewer finds a line for an event, even if it is folded or omitted', () => {
  expect([0, 1, 2, 3, 4, 5].map((index) => placeOf(lines, index))).toEqual([0, 1, 1, 1, 2, 2]);
  expect([0, 2, 4, 5].map((index) => isShown(lines, index))).toEqual([true, true, true, false]);
  expect(isShown([event(3)], 1)).toBe(false);
});

it('stepping along a lane visits only the shown lines, and stops at both ends', () => {
  expect(alongLane(trace, lines, 0, 1)).toBe(4);
  expect(alongLane(trace, lines, 4, -1)).toBe(0);
  expect(alongLane(trace, lines, 4, 1)).toBeNull();
  expect(alongLane(trace, lines, 5, -1)).toBe(3);
});

it('the viewer follows a message to its arrival, and no further', () => {
  expect(nextOfMessage(trace, 0)).toBe(3);
  expect(nextOfMessage(trace, 3)).toBeNull();
  expect(nextOfMessage(trace, 1)).toBeNull();
});

it('choosing a node goes to its latest event, or else to its first', () => {
  expect(latestOnLane(trace, 0, 3)).toBe(2);
  expect(latestOnLane(trace, 1, 0)).toBe(1);
  expect(latestOnLane(trace, 2, 5)).toBeNull();
});

it('a digit picks a node by its id, or else by its position', () => {
  expect(laneOfDigit({ ...trace, ids: [4, 0, 26] }, 0)).toBe(1);
  expect(laneOfDigit({ ...trace, ids: [4, 0, 26] }, 2)).toBe(2);
  expect(laneOfDigit(trace, 9)).toBeNull();
});

it('the table of calls follows a request from the store to the processor', () => {
  const calls = [2, 3, 6, 7, 10, 12, 13].map(event);
  expect([2, 6, 7].map((from) => alongLane(paidTwice, calls, from, 1, true))).toEqual([6, 13, 10]);
});
