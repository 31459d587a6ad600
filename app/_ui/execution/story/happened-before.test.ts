import { expect, test } from 'vitest';
import { localEvent } from '#content/words/testing/traces.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { causality, causalPast, relationsTo } from './happened-before.ts';

const local = (node: number) => localEvent(0, node);
const send = (node: number, to: number, id: number) => on(node, 'send', { id, from: node, to });
const receive = (node: number, from: number, id: number) => on(node, 'receive', { id, from, to: node });
const on = (node: number, kind: TraceEvent['kind'], message: TraceMessage) => ({ ...local(node), kind, message });
const trace = (...events: TraceEvent[]): Trace => ({ nodes: 3, events });

test('an event follows its own node’s earlier events, but not another node’s', () => {
  const causes = causality(trace(local(0), local(1), local(0)));
  expect(causalPast(causes, 2)).toEqual(new Set([2, 0]));
});

test('a receive follows its send, and through it everything the sender had done', () => {
  const causes = causality(trace(local(0), send(0, 1, 7), local(2), receive(1, 0, 7), send(1, 2, 8), receive(2, 1, 8)));
  expect(causalPast(causes, 5)).toEqual(new Set([0, 1, 2, 3, 4, 5]));
  expect(causalPast(causes, 3)).toEqual(new Set([0, 1, 3]));
});

test('messages that cross leave their senders concurrent', () => {
  const causes = causality(trace(send(0, 1, 1), send(1, 0, 2), receive(0, 1, 2), receive(1, 0, 1)));
  expect(relationsTo(causes, 0)).toEqual(['self', 'concurrent', 'future', 'future']);
  expect(relationsTo(causes, 2)).toEqual(['past', 'past', 'self', 'concurrent']);
});

test('a message delivered twice carries its cause both times', () => {
  const causes = causality(trace(send(0, 1, 1), receive(1, 0, 1), receive(1, 0, 1)));
  expect(causes).toEqual([[], [0], [1, 0]]);
});

test('a network event is in no event’s past or future', () => {
  const lost: TraceEvent = { at: 1, node: 1, kind: 'drop', message: { id: 1, from: 0, to: 1 }, state: {} };
  const causes = causality(trace(send(0, 1, 1), lost, local(1)));
  expect(causes[1]).toBeNull();
  expect(relationsTo(causes, 0)).toEqual(['self', null, 'concurrent']);
});

test('a receive without an earlier send has only its own node’s past', () => {
  const causes = causality(trace(receive(1, 0, 5), local(1), receive(1, 0, 6), send(0, 1, 6)));
  expect(causes).toEqual([[], [0], [1], []]);
});

test('any two events agree on which came first, or that they are concurrent', () => {
  const whole = trace(send(0, 1, 1), local(2), receive(1, 0, 1), send(1, 2, 2), local(0), receive(2, 1, 2), local(2));
  const causes = causality(whole);
  whole.events.forEach((_, i) => {
    const relations = relationsTo(causes, i);
    relations.forEach((relation, j) => {
      const mirrored = relationsTo(causes, j)[i];
      const expected = { self: 'self', past: 'future', future: 'past', concurrent: 'concurrent' }[relation!];
      expect(mirrored).toBe(expected);
    });
  });
});
