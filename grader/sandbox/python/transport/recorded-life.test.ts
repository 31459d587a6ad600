import { expect, test } from 'vitest';
import type { Frame } from '#contract/judge/program-protocol.ts';
import type { Interpreter } from './interpreter.ts';
import { RecordedLife } from './recorded-life.ts';

const send: Frame = ['send', 1];
const done: Frame = ['done'];

/** Whether a life differs that made the `first` calls in its one event, and makes the `second` in the replay. */
function differs(first: readonly Frame[], second: readonly Frame[]): boolean {
  const recorded = new RecordedLife(0, 7, Infinity, () => undefined);
  const listener = recorded.record(['timer', 0], () => undefined);
  for (const call of first) listener(call);
  const enter: Interpreter['enter'] = (_life, _event, hear) => second.forEach((call) => hear(call));
  return recorded.differs({ enter } as Interpreter);
}

test.each([
  ['changes a call', [['send', 2], done]],
  ['leaves out a call', [done]],
  ['adds a call', [send, send, done]],
  ['does not finish', [send]],
  ['goes on after finishing', [send, done, send]],
])('a life differs if its replay %s', (_, second) => {
  expect(differs([send, done], second)).toBe(true);
});

test('a life does not differ if it repeats its calls, up to where the judge stopped it', () => {
  expect(differs([send, done], [send, done])).toBe(false);
  expect(differs([send], [send, send, done])).toBe(false);
});
