import { expect, test } from 'vitest';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { partOf } from '#grader/kit/world/with-events.ts';
import { describeTrace } from '#ui/execution/story/describe.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';
import { layoutSpaceTime } from '../layout/layout.ts';
import { troubleReading } from '../testing/legibility.ts';

const leading = (at: number, cause: string): TraceEvent => ({
  at,
  node: 0,
  kind: 'local',
  state: { role: 'leader', token: 7 },
  ledger: { cause },
});

const whole: Trace = {
  nodes: 3,
  lanes: ['Node A', 'etcd', 'Resource'],
  events: [
    leading(0, 'start'),
    { at: 20, node: 1, kind: 'local', state: { claims: [{ name: 'jobs', hold: 'A1' }] } },
    leading(40, 'timer'),
    leading(4_002, 'deadline'),
  ],
  spans: [
    {
      node: 0,
      name: 'lease A1',
      since: 20,
      renewed: [1_000, 5_000],
      safe: [
        { since: 40, until: 4_000 },
        { since: 5_020, until: 8_000 },
      ],
      end: { at: 8_400, how: 'expired' },
    },
    { node: 0, name: 'lease A2', since: 9_000, renewed: [], safe: [] },
  ],
};
const trace = partOf(whole, [0, 1, 2, 3]);

test('a counterexample omits what happened to a lease after its last event', () => {
  expect(trace.spans).toEqual([
    { node: 0, name: 'lease A1', since: 20, renewed: [1_000], safe: [{ since: 40, until: 4_000 }] },
  ]);
});

test('a leader visibly outlives its lease, even by two milliseconds', () => {
  const layout = layoutSpaceTime(trace, { size: 'mini', width: 374, violatedAt: 3, causes: [3] });
  expect(layout.rule!.y - layout.bars[0]!.safe[0]!.y2).toBeGreaterThanOrEqual(15);
  expect(layout.bars[0]!.renewals).toHaveLength(1);
  expect(troubleReading(layout)).toEqual([]);
});

test('a screen reader hears when a lease ran out', () => {
  expect(describeTrace(trace)).toContain(
    'Lease A1 began at 20 ms, had 1 renewal, was safe until 4000 ms, and has not ended.',
  );
  expect(tellingOf(trace).event(3).outcome).toBe('lease A1 was safe only until 4000 ms');
});
