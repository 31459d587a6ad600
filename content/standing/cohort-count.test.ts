import { expect, test } from 'vitest';
import { gradeIn } from '../testing/grade-in.ts';
import { accepted, argument, attempt, explanation, into, submission } from '../testing/work-items.ts';
import type { InstructorReview } from './work.ts';

const raft = 'raft-election';
const pass = submission(attempt(raft, 'timed'));

/** Reads "ours accepted, theirs returned". The first review is at 1 ms, the second at 2, and so on. */
const reviewsOf = (history: string): InstructorReview[] =>
  history.split(', ').map((step, index) => {
    const [cohort, outcome] = step.split(' ') as [string, InstructorReview['outcome']];
    const cohortIds = cohort === 'earlier' ? [] : [cohort];
    return { outcome, cohortIds, at: new Date(index + 1), by: { kind: 'instructor', name: '' } };
  });
const sentence = (history: string) => explanation(raft, { reviews: reviewsOf(history) });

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
  expect(gradeIn(raft, [pass, first, sentence('ours returned')]).points).toBe(0);
  const disputed = sentence('theirs returned, third accepted');
  expect(gradeIn(raft, [pass, disputed, sentence('ours returned')]).points).toBe(0);
});

test('only a cohort’s own return of an argument withholds the points, until the next version', () => {
  const kata = 'idempotent-payments';
  const sitting = attempt(kata, 'timed');
  const work = (history: string) => [
    submission(sitting),
    explanation(kata, { review: accepted, at: sitting.startedAt }),
    argument(sitting, { reviews: reviewsOf(history), at: into(sitting, 12) }),
  ];
  expect(gradeIn(kata, work('theirs returned')).points).toBe(20);
  expect(gradeIn(kata, work('earlier returned')).points).toBe(20);
  expect(gradeIn(kata, work('ours returned'))).toMatchObject({ points: 0, missing: ['new-argument'] });
  expect(gradeIn(kata, work('ours returned'), { partial: true }).points).toBe(17.5);
  const revised = [...work('ours returned'), argument(sitting, { at: into(sitting, 9000) })];
  expect(gradeIn(kata, revised)).toMatchObject({ points: 20, metMs: into(sitting, 12).getTime() });
});

test('a cohort counts what a learner submitted before leaving, and nothing later', () => {
  const kata = 'election-on-etcd';
  const one = submission(attempt(kata, 'timed'));
  expect(gradeIn(kata, [one], { leftMs: one.at.getTime() + 1 }).points).toBe(20);
  expect(gradeIn(kata, [one], { leftMs: one.at.getTime() - 1 }).points).toBe(0);
});

test('a return that was overruled before the upgrade stays overruled', () => {
  expect(gradeIn(raft, [pass, sentence('earlier returned, theirs accepted'), sentence('ours returned')]).points).toBe(
    20,
  );
});
