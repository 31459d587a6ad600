import { describe, expect, test } from 'vitest';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { extents } from '../world/variables.ts';
import { withEvents } from '../world/with-events.ts';
import { withDetails } from './details.ts';

const events = Array.from({ length: 20 }, (_, at): TraceEvent => ({ at, node: 0, kind: 'local', state: { at } }));
const trace: Trace = { nodes: 2, events };

const detailed = (closer: Trace): Trace => withDetails(trace, closer, { locate: () => undefined }, extents.full);

describe('the detail from an observed execution', () => {
  test('a counterexample gains timers and output if a second, observed run has the same events', () => {
    const closer = { ...trace, events: events.map((event) => ({ ...event, timers: [30], console: 'tick' })) };
    expect(detailed(closer)).toEqual(closer);
  });

  test('a counterexample gains no details if the program behaves differently when observed', () => {
    const closer = {
      ...trace,
      events: events.map((event) => ({ ...event, state: { at: 0 }, console: 'I am innocent' })),
    };
    expect(detailed(closer)).toBe(trace);
  });

  test('a counterexample keeps 2 kB of output per event, and the last 16 kB in all', () => {
    const closer = { ...trace, events: events.map((event) => ({ ...event, console: 'x'.repeat(3_000) })) };
    const printed = detailed(closer).events.map(({ console }) => console!);
    expect(printed.at(-1)).toBe(`${'x'.repeat(2_000)}…`);
    expect(printed[0]).toBe('…');
    expect(printed.join('').length).toBeLessThan(16_100);
  });
});

test('a trace’s excerpt keeps the network cuts of its time, but not their later ends', () => {
  const cut = { from: 0, to: 1 };
  const cuts = [
    { ...cut, since: 0, until: 2 },
    { ...cut, since: 3, until: 6 },
    { ...cut, since: 7, until: 15 },
    { ...cut, since: 11 },
  ];
  const part = withEvents({ ...trace, cuts }, events.slice(5, 11));
  expect(part.cuts).toEqual([
    { ...cut, since: 3, until: 6 },
    { ...cut, since: 7 },
  ]);
});
