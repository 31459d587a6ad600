import { expect, test } from 'vitest';
import { ownSlug } from '../katas/outage-postmortem/own-incident.ts';
import { gradeIn } from '../testing/grade-in.ts';
import { accepted, analysis, argument, attempt, explanation, into, submission } from '../testing/work-items.ts';
import { forCohort } from './cohort-count.ts';
import type { InstructorReview } from './work.ts';

const raft = 'raft-election';
const pass = submission(attempt(raft, 'timed'));

/** Reads "ours accepted, theirs returned". The reviews are a millisecond apart. */
const reviewsOf = (history: string, fromMs = 1): InstructorReview[] =>
  history.split(', ').map((step, index) => {
    const [cohort, outcome] = step.split(' ') as [string, InstructorReview['outcome']];
    const cohortIds = cohort === 'earlier' ? [] : [cohort];
    return { outcome, cohortIds, at: new Date(fromMs + index), by: { kind: 'instructor', name: '' } };
  });
const sentence = (history: string, fromMs?: number) => explanation(raft, { reviews: reviewsOf(history, fromMs) });

test.for([
  ['theirs accepted', 'met'],
  ['ours accepted, theirs returned', 'met'],
  ['theirs accepted, theirs returned', 'met'],
  ['ours returned, ours accepted', 'met'],
  ['theirs returned', 'in-review'],
  ['ours returned, theirs accepted', 'returned'],
  ['theirs accepted, ours returned', 'returned'],
  ['ours accepted, ours returned', 'returned'],
])('a cohort counts “%s” as %s', ([history, state]) => {
  expect(gradeIn(raft, [pass, sentence(history!)]).state).toBe(state);
});

test('a cohort ignores an acceptance that was taken back before the learner joined', () => {
  expect(gradeIn(raft, [pass, sentence('theirs accepted, theirs returned')], { joinedMs: 3 }).state).toBe('returned');
});

test('a cohort’s return of the revision ends another’s acceptance of the first version', () => {
  const first = sentence('theirs accepted, theirs returned');
  expect(gradeIn(raft, [pass, first, explanation(raft)]).points).toBe(20);
  expect(gradeIn(raft, [pass, first, sentence('theirs returned')]).points).toBe(20);
  expect(gradeIn(raft, [pass, first, sentence('ours returned', 10)]).points).toBe(0);
  const disputed = sentence('theirs returned, third accepted');
  expect(gradeIn(raft, [pass, disputed, sentence('ours returned', 10)]).points).toBe(0);
});

test('only a cohort’s own return of an argument withholds the points, until the next version', () => {
  const kata = 'idempotent-payments';
  const timedAttempt = attempt(kata, 'timed');
  const work = (history: string) => [
    submission(timedAttempt),
    explanation(kata, { review: accepted, at: timedAttempt.startedAt }),
    argument(timedAttempt, { reviews: reviewsOf(history), at: into(timedAttempt, 12) }),
  ];
  expect(gradeIn(kata, work('theirs returned')).points).toBe(20);
  expect(gradeIn(kata, work('earlier returned')).points).toBe(20);
  expect(gradeIn(kata, work('ours returned'))).toMatchObject({ points: 0, missing: ['new-argument'] });
  expect(gradeIn(kata, work('ours returned'), { partial: true }).points).toBe(17.5);
  const revised = [...work('ours returned'), argument(timedAttempt, { at: into(timedAttempt, 9000) })];
  expect(gradeIn(kata, revised)).toMatchObject({ points: 20, metMs: into(timedAttempt, 12).getTime() });
});

test('a cohort counts what a learner submitted before leaving, and nothing later', () => {
  const kata = 'election-on-etcd';
  const one = submission(attempt(kata, 'timed'));
  expect(gradeIn(kata, [one], { leftMs: one.at.getTime() + 1 }).points).toBe(20);
  expect(gradeIn(kata, [one], { leftMs: one.at.getTime() - 1 }).points).toBe(0);
});

test('a return that was overruled before the upgrade stays overruled', () => {
  expect(
    gradeIn(raft, [pass, sentence('earlier returned, theirs accepted'), sentence('ours returned', 10)]).points,
  ).toBe(20);
});

test('a cohort that has returned the revision ignores a later acceptance of the first version', () => {
  expect(gradeIn(raft, [pass, sentence('theirs accepted', 20), sentence('ours returned', 10)]).points).toBe(0);
});

test.for([
  ['theirs returned', 'returned'],
  ['theirs accepted, theirs returned', 'accepted'],
])('on another cohort’s own incident, a cohort counts “%s” as %s', ([history, kind]) => {
  const timedAttempt = attempt('outage-postmortem', 'timed', {
    incident: ownSlug('01a2bfc7-e825-711b-bba0-a211b9969128'),
  });
  const work = [analysis(timedAttempt, { reviews: reviewsOf(history!) })];
  expect(forCohort(work, { cohortId: 'ours', joinedMs: 0, leftMs: null })).toMatchObject([{ review: { kind } }]);
});
