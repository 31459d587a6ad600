import { describe, expect, it } from 'vitest';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { causality } from '../story/happened-before.ts';
import { pairInWords } from './pair-in-words.ts';

const on = (node: number, at: number, event: Partial<TraceEvent> = {}): TraceEvent => ({
  at,
  node,
  kind: 'local',
  state: {},
  ...event,
});
const message = (id: number, from: number, to: number) => ({ id, from, to });
const trace: Trace = {
  nodes: 3,
  events: [
    on(0, 0, { kind: 'send', message: message(0, 0, 1) }),
    on(2, 1),
    on(1, 2, { kind: 'receive', message: message(0, 0, 1) }),
    on(0, 3),
    on(1, 4, { kind: 'send', message: message(1, 1, 2) }),
    on(2, 5, { kind: 'receive', message: message(1, 1, 2) }),
  ],
};
const between = (one: number, another: number) => pairInWords(trace, causality(trace), one, another);

describe('two events of a run', () => {
  it('a run names the messages that link two events, whichever is picked first', () => {
    const way =
      'process 0 sent a message at tick 0 that process 1 received at tick 2, then process 1 sent a message at tick 4 that process 2 received at tick 5';
    expect(between(0, 5)).toBe(`Tick 0 happened before tick 5: ${way}.`);
    expect(between(5, 0)).toBe(between(0, 5));
  });

  it('two events on one process are ordered without a message', () => {
    expect(between(1, 5)).toBe('Tick 1 happened before tick 5: both belong to process 2.');
  });

  it('a run explains concurrent events by what each process had not yet heard', () => {
    expect(between(3, 4)).toBe(
      'Neither happened before the other. At tick 4, process 1 knew about process 0 only up to tick 0, and at tick 3, process 0 knew nothing about process 1.',
    );
  });

  it('a pair with an unknown or repeated event gets no explanation', () => {
    expect(between(3, 99)).toBe('');
    expect(between(-1, 3)).toBe('');
    expect(between(3, 3)).toBe('');
  });
});
