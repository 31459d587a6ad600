import { expect, test } from 'vitest';
import { traceOf } from '#content/words/testing/traces.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { leftOut, upToTheBreak } from './trim.ts';

const timer = { node: 0, kind: 'timer', state: { currentTerm: 1 } } as const;
const event = (at: number, rest?: Partial<TraceEvent>): TraceEvent => ({ ...timer, at, ...rest });
const arriving = { id: 7, from: 1, to: 0 };
const trace = {
  nodes: 2,
  events: [event(1), event(2, { sent: [{ id: 1, from: 0, to: 1 }] }), event(3, { kind: 'receive', message: arriving })],
};

const counterexample = (violatedAt: number, of: Trace = trace, causes = [violatedAt]) => ({
  seed: 1,
  schedule: [],
  shrunkFrom: 9,
  trace: of,
  causes,
  violatedAt,
});

test('an election’s story ends at its violation, and notes which messages arrive later', () => {
  const told = upToTheBreak(counterexample(1));
  expect(told.trace.events).toEqual(trace.events.slice(0, 2));
  expect(told.arrivesLater).toEqual(new Set([7]));
  expect(told.after).toBe(1);
});

test('an election that ends with its violation stays whole', () => {
  expect(upToTheBreak(counterexample(2))).toEqual({
    trace,
    causes: [2],
    violatedAt: 2,
    arrivesLater: new Set(),
    after: 0,
    idle: 0,
  });
});

test('another kata’s trace is never trimmed', () => {
  const clocks = { nodes: 1, events: [event(1, { state: { vector: [1] } }), event(2, { state: { vector: [2] } })] };
  expect(upToTheBreak(counterexample(0, clocks))).toMatchObject({ trace: clocks, after: 0, idle: 0 });
});

const term = (currentTerm: number) => ({ state: { currentTerm } });
const inTermTwo = [40, 50, 60].map((at) => event(at, term(2)));
const ticking = traceOf(2, event(0, { kind: 'start' }), event(10), event(20, { node: 1 }), event(30), ...inTermTwo);

test('a story omits timers that changed nothing, and renumbers its causes', () => {
  const told = upToTheBreak(counterexample(5, ticking, [1, 4, 5]));
  expect(told.trace.events.map(({ at }) => at)).toEqual([0, 10, 20, 40, 50]);
  expect(told).toMatchObject({ causes: [1, 3, 4], violatedAt: 4, idle: 1, after: 1 });
  expect(upToTheBreak({ trace: ticking, causes: [] })).toMatchObject({ violatedAt: undefined, idle: 3, after: 0 });
});

test('a timer that sent something or changed the disk is not idle', () => {
  const busy = { nodes: 1, events: [event(0), event(1, { sent: [arriving] }), event(2, { ledger: { disk: null } })] };
  expect(upToTheBreak({ trace: busy, causes: [] })).toMatchObject({ trace: busy, idle: 0 });
});

test('a trimmed counterexample counts the events that it omits', () => {
  expect(leftOut(0, 2)).toBe('2 after the rule broke');
  expect(leftOut(1, 0)).toBe('1 silent timer');
  expect(leftOut(140, 1)).toBe('140 silent timers and 1 event after the rule broke');
});
