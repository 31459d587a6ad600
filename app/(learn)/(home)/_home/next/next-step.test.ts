import { expect, test } from 'vitest';
import { standingOf } from '#content/standing/standard.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import {
  accepted,
  allOpen,
  analysis,
  argument,
  attempt,
  explanation,
  into,
  submission,
} from '#content/testing/work-items.ts';
import { summariseKata } from '../kata/kata-summary.ts';
import { nextRepetition, nextStep } from './next-step.ts';

function situation(work: WorkItem[], now = new Date(0), more: AttemptItem[] = [], record: string | null = null) {
  const attempts = [...new Set([...work.flatMap((item) => item.attempt ?? []), ...more])];
  const summaries = Object.fromEntries(
    allOpen.map((kata) => [kata.slug, summariseKata(kata, { attempts, work }, now)]),
  );
  return { katas: allOpen, summaries, work, step: standingOf(work, allOpen).next, record };
}
const next = (...given: Parameters<typeof situation>) => nextStep(situation(...given));
const pass = (kata: string, mode: 'timed' | 'from-memory' = 'timed') => submission(attempt(kata, mode));

test('a newcomer begins with the first kata', () => {
  expect(next([])).toMatchObject({ kind: 'advance', kata: { slug: 'logical-clocks' }, first: true, mend: null });
});

test('after a failing verdict the same kata is next, with that verdict', () => {
  const started = attempt('logical-clocks', 'timed');
  const failed = submission(started, { outcome: 'failed', at: into(started, 12) });
  const earlier = submission(started, { outcome: 'crashed' });
  expect(next([earlier, failed])).toMatchObject({ kind: 'advance', first: false, mend: { id: failed.id } });
});

test('a passed kata has nothing to fix, even if a later submission fails', () => {
  const started = attempt('logical-clocks', 'practice');
  const slipped = submission(started, { outcome: 'failed', at: into(started, 12) });
  expect(next([submission(started), slipped])).toMatchObject({ kata: { slug: 'logical-clocks' }, mend: null });
});

test('the next step is to wait while a submission is being judged', () => {
  const judged = submission(attempt('raft-election', 'timed'), { outcome: 'running' });
  expect(next([pass('logical-clocks'), judged])).toMatchObject({ kind: 'await', submission: { id: judged.id } });
});

test('an attempt whose clock runs comes before everything else', () => {
  const running = attempt('raft-election', 'timed', { end: null, endedAt: null });
  const judged = submission(attempt('logical-clocks', 'practice'), { outcome: 'queued' });
  expect(next([judged], into(running, 5), [running])).toMatchObject({ kind: 'running', attempt: { id: running.id } });
});

test('a learner who has met everything is offered their record and the earliest repetition', () => {
  const paid = attempt('idempotent-payments', 'timed');
  const started = (incident: string) => attempt('outage-postmortem', 'timed', { incident });
  const all = [
    pass('raft-election'),
    pass('logical-clocks'),
    pass('logical-clocks', 'from-memory'),
    submission(paid),
    argument(paid),
    analysis(started('a'), { review: accepted }),
    analysis(started('b'), { review: accepted }),
    ...allOpen.map(({ slug }) => explanation(slug, { review: accepted })),
  ].toSorted((a, b) => a.at.getTime() - b.at.getTime());
  const inTenYears = new Date('2037-01-01');
  expect(next(all, inTenYears)).toMatchObject({ kind: 'complete', record: null });
  expect(next(all, inTenYears, [], 'token')).toMatchObject({ kind: 'complete', record: 'token' });
  expect(nextRepetition(situation(all, inTenYears))?.kata.slug).toBe('idempotent-payments');
  expect(nextRepetition(situation([]))).toBeNull();
});

test('a passed variant comes up for repetition on a schedule of its own', () => {
  const work = [pass('election-on-etcd'), pass('raft-election')];
  expect(nextRepetition(situation(work))?.kata.slug).toBe('election-on-etcd');
});
