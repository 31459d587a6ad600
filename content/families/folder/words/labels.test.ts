import { expect, test } from 'vitest';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';
import { messageLabels } from './labels.ts';
import { carriedIn } from './messages.ts';

/** Labels messages of one type, in an execution whose requests 7 and 9 write “v7” and “v9”. */
function labelled(...bodies: TraceMessage['body'][]) {
  const sent = bodies.map((body, id) => ({ id, from: 0, to: 1, type: 'store', body }));
  const events = [7, 9].map((id) => ({
    at: id,
    node: 0,
    kind: 'local' as const,
    state: {},
    ledger: { request: { id, name: 'write', arguments: [`v${id}`] } },
    sent: id === 9 ? sent : [],
  }));
  const trace: Trace = { nodes: 2, clients: true, events };
  const labels = messageLabels(trace, carriedIn(trace));
  return {
    diagram: sent.map(labels.inDiagram).map(({ label, fields }) => `${label} ${fields}`.trim()),
    list: sent.map(labels.inList),
  };
}

test('two values with the same timestamp show it', () => {
  const store = (request: number) => ({ request, copy: { tieBreak: 6, value: `v${request}`, counter: 1 } });
  expect(labelled(store(7), store(9))).toEqual({
    diagram: ['store #7 {"v7", 1, 6}', 'store #9 {"v9", 1, 6}'],
    list: ['store #7 {"v7", counter: 1, tieBreak: 6}', 'store #9 {"v9", counter: 1, tieBreak: 6}'],
  });
});

test('a tie-break is no mere request id, even if it equals one', () => {
  expect(labelled({ id: 9, value: 'v7', tie: 7 }).diagram).toEqual(['store #9 {"v7", tie: 7}']);
});

test('without a client’s value, a label keeps only the fields that differ', () => {
  expect(labelled({ term: 1, round: 1 }, { term: 1, round: 2 }).diagram).toEqual([
    'store {round: 1}',
    'store {round: 2}',
  ]);
});

test('a tuple and a vector clock stay whole, and a batch of one is looked into', () => {
  expect(labelled({ copy: [1, 7, 'v7'] }).diagram).toEqual(['store [1, 7, "v7"]']);
  expect(labelled({ posts: [{ value: 'v7', after: { 0: 1 } }] }).list).toEqual(['store {"v7", after: {0: 1}}']);
});

test('messages that differ beyond a label’s room are numbered, and a repeat is not', () => {
  const log = (last: number) => ({ log: [...Array(50).keys(), last] });
  const { diagram, list } = labelled(log(1), log(2), log(1));
  expect(diagram).toEqual(['store [0, 1, 2, 3, 4, 5,…', 'store [0, 1, 2, 3, 4, 5,… (2)', diagram[0]]);
  expect(new Set(list).size).toBe(2);
});
