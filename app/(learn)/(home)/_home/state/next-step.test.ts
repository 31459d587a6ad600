import { expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { nextBestStep } from '#content/standing/next-best-step.ts';
import { requirementsOf } from '#content/standing/standard.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import { attempt, into, submission } from '#content/testing/work-items.ts';
import { summariseKata } from './kata-summary.ts';
import { nextStep } from './next-step.ts';

function situation(work: WorkItem[], now = new Date(0), more: AttemptItem[] = []) {
  const attempts = [...new Set([...work.flatMap((item) => item.attempt ?? []), ...more])];
  const summaries = Object.fromEntries(
    catalogue.map((kata) => [kata.slug, summariseKata(kata, { attempts, work }, now)]),
  );
  return { katas: catalogue, summaries, work, step: nextBestStep(requirementsOf(work), catalogue) };
}
const next = (...given: Parameters<typeof situation>) => nextStep(situation(...given));
const pass = (kata: string) => submission(attempt(kata, 'timed'));

test('a newcomer begins with the first kata', () => {
  expect(next([])).toMatchObject({ kind: 'advance', step: { kata: 'logical-clocks' }, first: true, mend: null });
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
  expect(next([submission(started), slipped])).toMatchObject({ step: { kata: 'logical-clocks' }, mend: null });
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

test('open practice is the next step only while that kata is next and unsolved', () => {
  const clocks = attempt('logical-clocks', 'practice', { end: null, endedAt: null });
  const etcd = attempt('election-on-etcd', 'practice', { end: null, endedAt: null });
  expect(next([], clocks.startedAt, [clocks])).toMatchObject({
    step: { act: 'Continue practice', href: '/katas/logical-clocks#begun' },
  });
  expect(next([submission(clocks)])).toMatchObject({ step: { href: '/katas/logical-clocks?start=timed' } });
  expect(next([submission(etcd, { outcome: 'failed' })])).toMatchObject({ step: { kata: 'logical-clocks' } });
});
