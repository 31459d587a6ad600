import { expect, it } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { cellOf, actionInShort, fieldsOf, headOf, isContradicted, messageOf } from './field-table.ts';

const event = (state: TraceEvent['state'], ledger?: TraceEvent['ledger']): TraceEvent => ({
  at: 0,
  node: 0,
  kind: 'local',
  state,
  ledger,
});

it('the table has one column per field of a state or ledger, plain values first', () => {
  const events = [event({ vector: [1, 0], lamport: 1 }), event({ vector: [2, 0], votedFor: null }, { truth: 1 })];
  expect(fieldsOf({ nodes: 2, events })).toEqual(['lamport', 'votedFor', 'vector', 'truth']);
  expect(headOf('votedFor')).toBe('Voted for');
});

it('the table shows the judge’s value beside the reported one only if they differ', () => {
  const wrong = event({ lamport: 3, vector: [1, 1] }, { lamport: 4, vector: [1, 1] });
  expect(cellOf(wrong, 'lamport')).toEqual({ text: '3', judge: '4' });
  expect(cellOf(wrong, 'vector')).toEqual({ text: '[1,1]' });
  expect(cellOf(wrong, 'term')).toEqual({ text: '–' });
  expect(isContradicted({ nodes: 1, events: [wrong] })).toBe(true);
  expect(isContradicted({ nodes: 1, events: [event({ lamport: 3 })] })).toBe(false);
});

it('the table numbers a message that arrived and one that did not in the same column', () => {
  const arrived = { ...event({ lamport: 1 }), message: { id: 3, from: 0, to: 1 } };
  const underway = event({ lamport: 2, message: 4 });
  expect([arrived, underway, event({})].map(messageOf)).toEqual(['3', '4', '']);
  expect(fieldsOf({ nodes: 2, events: [arrived, underway] })).toEqual(['lamport']);
});

it('the table keeps hostile states readable', () => {
  expect(cellOf(event({ lamport: '\u202e1' }), 'lamport').text).toBe('⟨U+202E⟩1');
  expect(cellOf(event({ vector: Array.from({ length: 999 }, () => 1) }), 'vector').text.length).toBe(80);
});

it('the table names who a message went to or came from', () => {
  const message = { id: 3, from: 0, to: 2 };
  expect(actionInShort({ ...event({}), kind: 'send', message })).toBe('send to 2');
  expect(actionInShort({ ...event({}), kind: 'receive', message })).toBe('receive from 0');
  expect(actionInShort(event({}))).toBe('local');
  expect(actionInShort({ ...event({ message: 4 }), kind: 'send' })).toBe('send, in flight');
});
