import { describe, expect, test } from 'vitest';
import { paidTwice } from '#content/katas/idempotent-payments/words/testing/paid-twice.ts';
import { twoLeaders } from '#content/katas/raft-election/words/testing/two-leaders.ts';
import type { StateCell, StatePart, StateView } from '#content/words/tables.ts';
import { localEvent, traceOf } from '#content/words/testing/traces.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { stateReaderOf } from './state.ts';

const signs = { changed: '*', odd: '~', broken: '!' } as const;
const marks = ['changed', 'odd', 'broken'] as const;

/** A part as lines of text, its cells with their marks: "votedFor 0 2~ 2*". */
function lines({ rows }: StatePart): string[] {
  const marked = (cell: StateCell) => cell.text + marks.flatMap((mark) => (cell[mark] ? signs[mark] : [])).join('');
  return rows.map(({ name, cells }) => [name, ...cells.map(marked)].join(' '));
}
const part = (view: StateView, title: string): string[] =>
  lines(view.parts.find((one) => one.title.startsWith(title))!);

describe('the state after two nodes win one term', () => {
  const view = stateReaderOf(twoLeaders)(13);

  test('the state marks both leaders, and what the event changed', () => {
    expect(view.parts[0]!.columns).toEqual(['Node 0', 'Node 1', 'Node 2']);
    expect(part(view, 'Memory')).toEqual(['state Leader! Follower Leader*!', 'currentTerm 1 1 1', 'votedFor 0 2~ 2']);
  });

  test('the state marks a vote that is not on disk, and explains the risk', () => {
    expect(part(view, 'Disk')).toEqual(['currentTerm 1 1 1', 'votedFor 0 null~ 2']);
    expect(view.notes).toContain(
      'Node 1 says that it voted for 2; its disk has no vote. A crash would let it vote again.',
    );
  });

  test('the state shows which node voted twice', () => {
    expect(part(view, 'Votes in term 1')).toEqual(['given to 0 0 and 2! 2', 'received from 0 and 1 none 2 and 1*']);
  });

  test('messages in flight show when they were sent', () => {
    expect(view.flights.at(-1)).toEqual({ what: 'AppendEntries', from: '2', to: '1', since: 'now' });
    expect(view.flights[0]).toMatchObject({ what: 'AppendEntries', since: 'since 173 ms' });
  });
});

test('a node that is down has a disk and no memory', () => {
  const view = stateReaderOf(twoLeaders)(7);
  expect(part(view, 'Memory')).toEqual(['state Candidate down Candidate', 'currentTerm 1  1', 'votedFor 0  2']);
  expect(part(view, 'Disk')).toEqual(['currentTerm 1 1 1', 'votedFor 0 null 2']);
});

test('the state omits the judge’s nodes, and says which nodes have not started yet', () => {
  const played: Trace = { ...twoLeaders, events: twoLeaders.events.filter(({ node }) => node === 0) };
  expect(part(stateReaderOf(played)(0), 'Memory')[0]).toBe('state Follower not shown not shown');
  expect(part(stateReaderOf(twoLeaders)(0), 'Memory')[0]).toBe('state Follower not started not started');
});

test('the state shows votes, timers, console output and partitions if the trace has them', () => {
  const last = twoLeaders.events[13]!;
  const event = {
    ...last,
    timers: [241, 407],
    console: 'won\u001b[31m term 1\u202e',
    ledger: { ...last.ledger, votes: { given: [2], held: [2, 1] } },
  };
  const cuts = [
    { from: 0, to: 2, since: 170 },
    { from: 2, to: 0, since: 170 },
    { from: 1, to: 2, since: 170 },
    { from: 2, to: 1, since: 170, until: 200 },
  ];
  const view = stateReaderOf({ ...twoLeaders, cuts, events: [...twoLeaders.events.slice(0, 13), event] })(13);
  expect(view.parts.find(({ title }) => title.startsWith('Votes'))!.title).toContain('counted by the judge');
  expect(part(view, 'Timers')).toEqual(['due at none none 241 and 407 ms*']);
  expect(view.notes).toContain('The network is partitioned: 0 and 1 are cut off from 2.');
  expect(view.console).toBe('won term 1⟨U+202E⟩');
});

describe('the state after a double charge', () => {
  const view = stateReaderOf(paidTwice)(13);

  test('a payment’s state shows the money first, with its sum', () => {
    expect(part(view, 'Money moved')).toEqual([
      'ch_1 17 ms B 19.99 EUR',
      'ch_2 26 ms* A* 19.99 EUR*',
      'total for order-81   39.98 EUR!',
    ]);
  });

  test('the state shows an idempotency record’s previous value, and marks a change of writer', () => {
    expect(view.parts[1]).toMatchObject({ title: 'Store, order-81', columns: ['at 9 ms', 'now'] });
    expect(part(view, 'Store')).toEqual([
      'status in_progress completed',
      'written by A B~',
      'answer null 201, ch_1',
      'expires in 24 h in 24 h',
    ]);
  });

  test('each request says what it waits for', () => {
    expect(part(view, 'Requests')).toEqual([
      'A waiting for create 19.99 EUR since 12 ms',
      'B waiting for update: completed since 20 ms',
    ]);
  });
});

test('the judge’s clocks appear only if they differ from the learner’s', () => {
  const right = localEvent(0, 0, { lamport: 1, vector: [1, 0] });
  const wrong = { ...localEvent(1, 1, { lamport: 1, vector: [1, 1] }), ledger: { lamport: 1, vector: [0, 1] } };
  const trace = traceOf(2, right, wrong);
  expect(stateReaderOf(trace)(0).parts).toHaveLength(1);
  expect(part(stateReaderOf(trace)(1), 'Clocks')).toEqual(['Lamport 1 1*', 'vector [1,0] [1,1]*!']);
  expect(part(stateReaderOf(trace)(1), 'Expected by the judge')).toEqual(['Lamport 1 1', 'vector [1,0] [0,1]']);
});

test('an expired idempotency record shows when it expired, and its original lifetime', () => {
  const later = { ...paidTwice.events[0]!, at: 90_000_000, sent: [] };
  const view = stateReaderOf({ ...paidTwice, events: [...paidTwice.events, later] })(14);
  expect(part(view, 'Store').at(-1)).toBe('expires in 24 h none');
  expect(view.notes).toEqual(['The record for order-81 expired at 24 h.']);
});

test('a simulation’s message that nobody receives stays in flight', () => {
  const events = (['send', 'local'] as const).map((kind, at) => ({
    at,
    node: 0,
    kind,
    state: { lamport: at + 1, vector: [at + 1, 0] },
  }));
  expect(stateReaderOf({ nodes: 2, events })(1).flights).toEqual([
    { what: 'message', from: '0', to: '?', since: 'since tick 0' },
  ]);
});

test('the state warns that it shows the disk after the event, not at the time of the send', () => {
  const { notes } = stateReaderOf(twoLeaders, { rule: 'durable-before-send', causes: [3] })(3);
  expect(notes).toEqual(['The table shows the disk after this event, not when node 0 sent its message.']);
});

test('an update that keeps a record’s expiry does not mark it as changed', () => {
  const events = [...paidTwice.events.slice(0, 12), { ...paidTwice.events[12]!, at: 3_600_009 }];
  expect(part(stateReaderOf({ ...paidTwice, events })(12), 'Store').at(-1)).toBe('expires in 24 h in 23 h');
});
