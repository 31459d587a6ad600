import { expect, test } from 'vitest';
import type { WorkItem } from '../standing/work.ts';
import { gradeIn } from '../testing/grade-in.ts';
import { afterDeadline, attempt, explanation, submission } from '../testing/work-items.ts';

const kata = 'payments-on-redis';
const timed = attempt(kata, 'timed');
const queued = { outcome: 'queued' } as const;
const raft = submission(attempt('raft-election', 'timed'), queued);

test.for<[string, WorkItem[], string | undefined]>([
  ['awaits a timely submission', [submission(timed, queued)], 'verdict'],
  ['awaits our error', [submission(timed, { outcome: 'internal-error' })], 'our-error'],
  ['awaits a pass that would leave only a review', [raft, explanation(raft.kata)], 'verdict'],
  ['ignores a pass that would earn nothing', [raft], undefined],
  ['ignores practice', [submission(attempt(kata, 'practice'), queued)], undefined],
  ['ignores overtime', [submission(timed, { ...queued, at: afterDeadline(timed, 60_000) })], undefined],
  ['awaits nothing after a pass', [submission(timed), submission(timed, queued)], undefined],
])('an ordinary grade %s', ([, work, pending]) => {
  expect(gradeIn(work[0]!.kata, work).pending).toBe(pending);
});
