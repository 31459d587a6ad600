import { expect, test } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { framesOf } from './frames.ts';

const event = (kind: TraceEvent['kind'], sent?: TraceEvent['sent']): TraceEvent => ({
  at: 0,
  node: 0,
  kind,
  state: {},
  sent,
});
const kindsOf = (...events: TraceEvent[]) =>
  framesOf({ nodes: 2, events }).map((frame) => (frame.kind === 'event' ? frame.shown : frame.kind));

test('a class sees the events one by one, then a question, and only then the violation', () => {
  expect(kindsOf(event('send'), event('receive'))).toEqual([1, 2, 'question', 'answer']);
});

test('the first picture already shows the nodes’ starts', () => {
  expect(kindsOf(event('start'), event('start'), event('timer'), event('receive'))).toEqual([
    3,
    4,
    'question',
    'answer',
  ]);
});

test('a start that sends a message is a step of its own', () => {
  const asks = event('start', [{ id: 0, from: 0, to: 1 }]);
  expect(kindsOf(asks, asks)).toEqual([1, 2, 'question', 'answer']);
});

test('an execution in which nodes only start is one step', () => {
  expect(kindsOf(event('start'), event('start'))).toEqual([2, 'question', 'answer']);
});
