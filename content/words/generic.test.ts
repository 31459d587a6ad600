import { expect, test } from 'vitest';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { stateReaderOf } from '#ui/execution/story/state.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';
import { wordsOf } from '../find-words.ts';

const message = { id: 0, from: 0, to: 1, body: [2, 0] };
const correct = { counts: [2, 0], value: 2 };
const trace: Trace = {
  nodes: 2,
  events: [
    { at: 0, node: 0, kind: 'send', message, state: correct },
    { at: 1, node: 1, kind: 'receive', message, state: { ...correct, value: 0 }, ledger: correct },
  ],
};

test('a new kata’s events show its own fields, and what the judge expected', () => {
  expect(tellingOf(trace, { violatedAt: 1, rule: 'value-is-sum' }).event(1)).toEqual({
    action: 'Receives a message from node 0',
    outcome: 'value 0, should be 2; counts [2,0]',
    label: ['value 0', 'should be 2'],
    brief: '0',
  });
});

test('a correct event is labelled with all its values, even an empty string', () => {
  const events: TraceEvent[] = [{ at: 0, node: 0, kind: 'local', state: { value: '', version: 1 } }];
  expect(tellingOf({ nodes: 1, events }).event(0).label).toEqual(['"", 1']);
});

test('a new kata’s state table marks only the field that is wrong', () => {
  expect(stateReaderOf(trace)(1).parts[0]!.rows).toMatchObject([
    {
      name: 'value',
      cells: [
        { text: '2', broken: false },
        { text: '0', broken: true },
      ],
    },
    { name: 'counts', cells: [{ broken: false }, { broken: false }] },
  ]);
});

test.each<TraceEvent['state']>([{}, { unreadable: 'not an array' }, { lamport: 1, vector: [1], message: 0 }])(
  'a trace with the state %j keeps the wording for clocks',
  (state) => {
    expect(wordsOf({ nodes: 1, events: [{ at: 0, node: 0, kind: 'start', state }] }).laneNoun).toBe('Process');
  },
);
