import { expect, test } from 'vitest';
import type { AttemptItem, SubmissionItem } from '#content/standing/work.ts';
import { afterDeadline, attempt, submission } from '#content/testing/work-items.ts';
import { accessToSolutions, type PlaceWithRule } from './policy.ts';

const kata = 'raft-election';
const open = { end: null, endedAt: null };
const teaching = { id: 'autumn', role: 'instructor', archived: false, closedUntilPass: true } as const;
const learning = { ...teaching, id: 'masters', role: 'learner' } as const;
const access = (work: SubmissionItem[], ...attempts: AttemptItem[]) =>
  accessToSolutions(kata, { work, attempts: [...work.map((item) => item.attempt), ...attempts] }, [learning], []);

test.each(['failed', 'crashed', 'exhausted', 'rejected', 'internal-error', 'queued', 'running'] as const)(
  'a submission that is %s opens no solution',
  (outcome) => expect(access([submission(attempt(kata, 'timed'), { outcome })])).toEqual({ kind: 'not-passed' }),
);

test('a pass of another kata, or in a given-up attempt, opens no solution', () => {
  expect(access([]).kind).toBe('not-passed');
  expect(access([submission(attempt('logical-clocks', 'timed'))]).kind).toBe('not-passed');
  expect(access([submission(attempt(kata, 'timed', { end: 'abandoned' }))]).kind).toBe('not-passed');
});

test('a pass opens the solutions, even in practice or overtime, and the latest is shown beside them', () => {
  const expired = attempt(kata, 'timed', { end: 'expired' });
  const passes = [
    submission(attempt(kata, 'from-memory')),
    submission(expired, { at: afterDeadline(expired, 60_000) }),
    submission(attempt(kata, 'practice', { end: 'abandoned' })),
    submission(attempt(kata, 'practice', open)),
  ];
  for (const pass of passes) expect(access([pass])).toEqual({ kind: 'shown', pass });
  expect(access(passes)).toEqual({ kind: 'shown', pass: passes.at(-1) });
});

test.each(['timed', 'from-memory'] as const)(
  'an open %s attempt closes the solutions, even if it has passed',
  (mode) => {
    const earlier = submission(attempt(kata, 'timed'));
    const running = attempt(kata, mode, open);
    expect(access([earlier], running)).toEqual({ kind: 'attempt-open', attempt: running });
    expect(access([submission(running)]).kind).toBe('attempt-open');
    expect(access([earlier], attempt('logical-clocks', mode, open)).kind).toBe('shown');
  },
);

test('a pass of a part opens no solution, and does not replace an earlier whole pass', () => {
  const whole = submission(attempt(kata, 'timed'));
  const part = submission(attempt(kata, 'from-memory'), { part: 'process' });
  expect(access([part])).toEqual({ kind: 'not-passed' });
  expect(access([whole, part])).toEqual({ kind: 'shown', pass: whole });
});

const accessIn = (places: PlaceWithRule[], ...attempts: AttemptItem[]) =>
  accessToSolutions(kata, { work: [], attempts }, places, []);

test('an instructor needs no pass while their cohort is open', () => {
  expect(accessIn([teaching], attempt(kata, 'practice', open))).toEqual({ kind: 'shown', pass: null });
  expect(accessIn([{ ...teaching, archived: true }]).kind).toBe('on-request');
});

test('an instructor who also learns in an open cohort must pass first', () => {
  expect(accessIn([teaching, learning]).kind).toBe('not-passed');
  expect(accessIn([teaching, { ...learning, archived: true }]).kind).toBe('shown');
});

test.each(['timed', 'from-memory'] as const)('an instructor’s own %s attempt closes the solutions too', (mode) =>
  expect(accessIn([teaching], attempt(kata, mode, open)).kind).toBe('attempt-open'),
);
