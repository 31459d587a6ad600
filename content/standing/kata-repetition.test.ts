import { expect, test } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import { catalogue, findKata } from '../catalogue.ts';
import { attempt, into, submission } from '../testing/work-items.ts';
import { repetitionOf, repetitionStep } from './kata-repetition.ts';
import type { AttemptItem, SubmissionItem } from './work.ts';

const clocks = findKata('logical-clocks')!;

function daysUntilDue(result: Partial<SubmissionItem>, more: Partial<AttemptItem> = {}): number | null {
  const again = repetitionOf([submission(attempt(clocks.slug, 'timed', more), result)], clocks, new Date(0));
  return again.kind === 'scheduled' ? again.intervalDays : null;
}

test('a kata comes back sooner after a worse attempt, and a quick part does not delay it', () => {
  const slow = daysUntilDue({ usedMs: 15 * minuteMs })!;
  expect(daysUntilDue({ usedMs: 5 * minuteMs })).toBeGreaterThan(slow);
  expect(daysUntilDue({ outcome: 'failed' })).toBeLessThan(slow);
  expect(daysUntilDue({ usedMs: minuteMs, part: 'process' })).toBe(slow);
});

test('an attempt that is undecided, given up or hit by our error schedules no repetition', () => {
  expect(daysUntilDue({ outcome: 'failed' }, { end: null })).toBeNull();
  expect(daysUntilDue({}, { end: 'abandoned' })).toBeNull();
  expect(daysUntilDue({ outcome: 'internal-error' })).toBeNull();
});

test('abandoned practice keeps its pass, and is no failure without one', () => {
  expect(daysUntilDue({}, { mode: 'practice', end: 'abandoned' })).toBe(3);
  expect(daysUntilDue({ outcome: 'failed' }, { mode: 'practice', end: 'abandoned' })).toBeNull();
});

test('the step leads to the solved kata that is due first, and says when', () => {
  const failed = submission(attempt(clocks.slug, 'timed'), { outcome: 'failed' });
  const etcd = submission(attempt('election-on-etcd', 'timed'));
  const work = [failed, etcd, submission(attempt('raft-election', 'timed'))];
  expect(repetitionStep(work, catalogue, etcd.at)).toMatchObject({
    text: 'To make it stick, repeat it in 8 days.',
    href: '/katas/election-on-etcd?start=from-memory',
  });
  expect(repetitionStep(work, catalogue, into(etcd.attempt, 20_000))?.text).toBe('To make it stick, repeat it today.');
  expect(repetitionStep([failed], catalogue, etcd.at)).toBeNull();
});
