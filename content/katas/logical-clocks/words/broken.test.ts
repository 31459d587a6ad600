import { describe, expect, test } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { brokenClocks } from './broken.ts';

const received = (
  own: TraceEvent['state'],
  carried: TraceEvent['state'],
  ledger?: TraceEvent['ledger'],
): TraceEvent => ({
  at: 4,
  node: 0,
  kind: 'receive',
  message: { id: 0, from: 1, to: 0, body: carried },
  state: { ...own },
  ledger,
});
const after = (state: TraceEvent['state']): TraceEvent => ({ at: 3, node: 0, kind: 'local', state: { ...state } });
const label = (rule: string, event: TraceEvent, earlier: TraceEvent) =>
  brokenClocks[rule]!({ event, earlier, other: null })?.label.join(' ');

test('a label does not guess whether a trace was too long or too short', () => {
  expect(label('one-event-per-tick', after({}), after({}))).toBe('the trace has the wrong number of events');
});

describe('a wrong clock', () => {
  test('a wrong clock appears beside the right one', () => {
    const event = received({ lamport: 1 }, { lamport: 1 }, { lamport: 2 });
    expect(label('lamport-exceeds-both', event, after({ lamport: 0 }))).toBe('Lamport 1, should be 2');
  });

  test('a wrong clock is explained by its inputs if those were already wrong', () => {
    const event = received({ lamport: 4 }, { lamport: 0 }, { lamport: 5 });
    expect(label('lamport-exceeds-both', event, after({ lamport: 2 }))).toBe('Lamport 4, after 2 and a message with 0');
  });

  test('a clock gets no expected value if it matches the judge’s and only follows a wrong one', () => {
    const event = received({ vector: [4, 1] }, { vector: [0, 1] });
    expect(label('merge-takes-maximum', event, after({ vector: [6, 3] }))).toBe('[4,1], after it had [6,3]');
  });
});
