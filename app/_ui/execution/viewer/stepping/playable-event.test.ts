import { expect, test } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { chargedTwice, twoLeaders } from '#ui/execution/diagram/testing/executions.ts';
import { playableEvent } from './playable-event.ts';

test('a game begins at the current event, or just before it if the rule broke there', () => {
  expect([5, 14, 15].map((event) => playableEvent(twoLeaders, event))).toEqual([5, 14, 14]);
});

test('if a response is the harm, a game begins before the call that would bring it about', () => {
  const response: TraceEvent = { at: 10, node: 1, kind: 'local', state: { answer: 201 } };
  const trace = { ...chargedTwice.trace, events: [...chargedTwice.trace.events.slice(0, 6), response] };
  expect(playableEvent({ trace, violatedAt: 6 }, 6)).toBe(3);
});
