import { expect, test } from 'vitest';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { wrongMarks } from './marks.ts';

/** Each `^` in the sentence is a mark, for the next of `causes`. */
function faults(kata: string, sentence: string, causes: number[], trace: Trace): string[] {
  const message = sentence.replaceAll('^', '');
  const cited = [...sentence.matchAll(/\^/g)].map(({ index }, before) => index - before);
  const violatedAt = Math.max(...causes);
  const counterexample = { seed: 1, schedule: [{ kind: 'any' }], violatedAt, causes, cited, shrunkFrom: 1, trace };
  const found = wrongMarks(kata, { invariant: 'rule', bonus: false, message, counterexample });
  return found.map((fault) => fault.split(': ')[1]!);
}

const event = (at: number, node: number, term = at): TraceEvent => ({ at, node, kind: 'timer', state: { term } });
const cluster = { nodes: 2, ids: [4, 9], events: [event(10.5, 0), event(10.5, 1), event(20, 0), event(20, 1)] };

test.each([
  ['Node 4 led at 10.5 ms^, and node 9 at 20 ms^.', [0, 3], []],
  ['Node 4 led at 10.5 ms^, and node 9 at 20 ms^.', [2, 3], ['mark 1 points at an event at 20 ms']],
  ['Node 4 led at 10.5 ms^, and node 9 at 20 ms^.', [0, 2], ['mark 2 points at an event of node 4, not of 9']],
  ['Node 4 voted for node 9 at 10.5 ms^ and crashed at 20 ms^.', [0, 2], []],
  ['Node 4 voted for node 9 at 10.5 ms^.', [1], ['mark 1 points at an event of node 9, not of 4']],
  ['Node 4 voted at 10.5 ms^; node 9 asked again, and at 20 ms^ it refused.', [0, 2], []],
  ['Node 4 never led (the start of one run is shown^).', [3], []],
  ['Node 4 led at 10.5 ms^.', [7], ['mark 1 points at no event']],
  ['Node 4 led at 10.5 ms.', [0], ['the sentence does not place every mark']],
])('the citation check on “%s” with the events %j reports %j', (sentence, causes, expected) => {
  expect(faults('raft-election', sentence, causes, cluster)).toEqual(expected);
});

test('a citation may round a long time, and may point to the store’s receipt of a request’s call', () => {
  const taken: TraceEvent = { ...event(125_400, 2), kind: 'receive', message: { id: 0, from: 1, to: 2 } };
  const trace = { nodes: 3, lanes: ['Request A', 'Request B', 'Store'], events: [taken] };
  const inPayments = (sentence: string) => faults('idempotent-payments', sentence, [0], trace);
  expect(inPayments('Request B took over at 2 min 5 s^.')).toEqual([]);
  expect(inPayments('Request B took over at 2 min 4 s^.')).toEqual(['mark 1 points at an event at 125400 ms']);
  expect(inPayments('Request A took over at 2 min 5 s^.')).toEqual(['mark 1 points at an event of Store, not of A']);
});

test('the citation check reports an event number that shifts once idle timers are trimmed', () => {
  const trace = { nodes: 1, events: [event(0, 0, 1), event(1, 0, 1), event(2, 0, 2)] };
  expect(faults('raft-election', 'It broke at event 2^.', [2], trace)).toEqual([
    'once trimmed, mark 1 points at event 1',
  ]);
});
