import { expect, test } from 'vitest';
import { lateWin } from '#content/families/election/words/testing/pollers.ts';
import { offsetShowing } from '../diagram/layout/window.ts';
import { twoLeaders } from '../diagram/testing/executions.ts';
import { decidingEvent, eventsToOpenOn } from './deciding-event.ts';
import { withCause } from './with-cause.ts';

test('the cause decides, or else the node at fault, or else the violation', () => {
  const cause = { invariant: 'durable-before-send', message: '', causes: [5, 3] };
  expect(decidingEvent(withCause({ ...twoLeaders, atFault: 1 }, cause))).toBe(5);
  expect(decidingEvent({ ...twoLeaders, atFault: 0 })).toBe(8);
  expect(decidingEvent({ ...twoLeaders, causes: [15], atFault: 1 })).toBe(14);
  expect(decidingEvent(twoLeaders)).toBe(15);
});

test('the mistake is where the cause’s line acted, and the cause’s other events precede the harm', () => {
  const { trace } = twoLeaders;
  const events = trace.events.with(3, { ...trace.events[3]!, lines: [{ line: 7 }] });
  const cause = { invariant: 'durable-before-send', message: '', line: 7, causes: [5, 3] };
  expect(eventsToOpenOn(withCause({ ...twoLeaders, trace: { ...trace, events } }, cause)).slice(0, 3)).toEqual([
    3, 5, 15,
  ]);
});

test('an older verdict with two leaders opens on the one whose lease expired', async () => {
  const shown = await lateWin();
  expect(shown.trace.events[decidingEvent(shown)!]).toMatchObject({ node: 0, at: 2_955 });
});

test('a diagram opens on the most important event, and the others that fit', () => {
  const ys = [400, 600, 2_000];
  expect(offsetShowing(ys, [1, 2, 0], 400)).toBe(300);
  expect(offsetShowing(ys, [2, 1, 0], 400)).toBe(1_800);
});
