import { expect, test } from 'vitest';
import { argument, attempt, submission } from '#content/testing/work-items.ts';
import { recentEntries, whyNotCounted } from './recent-entries.ts';

test('a burst of submissions takes one line, and leaves room for the attempt’s argument and for older work', () => {
  const [before, now] = [attempt('raft-election', 'timed'), attempt('idempotent-payments', 'timed')];
  const failures = Array.from({ length: 7 }, () => submission(now, { outcome: 'failed' }));
  const [text, old] = [argument(now), submission(before)];
  expect(recentEntries([text, ...failures, submission(now), old])).toEqual([
    text,
    { kind: 'attempt', latest: failures[0], submissions: 8, passedEarlier: true },
    { kind: 'attempt', latest: old, submissions: 1, passedEarlier: false },
  ]);
});

test('home lists at most six attempts', () => {
  const work = Array.from({ length: 9 }, () => submission(attempt('raft-election', 'timed')));
  expect(recentEntries(work)).toHaveLength(6);
});

test('a pass that was given up says so, and is not remembered beside a later failure', () => {
  const givenUp = attempt('raft-election', 'timed', { end: 'abandoned' });
  expect(whyNotCounted(submission(givenUp))).toBe('given up, not counted');
  expect(whyNotCounted(submission(attempt('raft-election', 'timed')))).toBeNull();
  expect(recentEntries([submission(givenUp, { outcome: 'failed' }), submission(givenUp)])).toMatchObject([
    { passedEarlier: false },
  ]);
});
