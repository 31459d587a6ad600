import { expect, test } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { passesThatCount } from '../standing/evidence.ts';
import type { AttemptItem, SubmissionItem } from '../standing/work.ts';
import { kata, minute, sat, someExam, windowOf } from '../testing/exam-terms.ts';
import { courseWith, gradeIn, member } from '../testing/grade-in.ts';
import { attempt, submission } from '../testing/work-items.ts';
import type { Assignment } from './course.ts';
import type { Enrolment, Sitting } from './enrolment.ts';
import { gradesOf } from './grade.ts';
import { lacksFigure } from './score.ts';

type Terms = Partial<Enrolment> & { set?: Partial<Assignment>; now?: number };

const gradeOf = (work: SubmissionItem[], { set, now = 500, ...learner }: Terms = {}) =>
  gradesOf(
    work,
    courseWith(someExam({ partial: true, ...set })),
    { ...member, sittings: [sat()], ...learner },
    minute(now),
  )[0]!;

const attemptOf = (sitting: Sitting, more: Partial<AttemptItem> = {}) =>
  attempt(sitting.assignment, 'timed', {
    id: sitting.attempt,
    startedAt: new Date(sitting.startedMs),
    deadlineAt: new Date(sitting.deadlineMs),
    ...more,
  });

const holding = (of: AttemptItem, held: number) => submission(of, { outcome: 'failed', held });
const first = attemptOf(sat());
const resit = attemptOf(sat(2));
const both = { sittings: [sat(), sat(2)] };
const setTo = (points: number, at: number) => ({
  adjustments: [
    { id: '', assignment: kata, points, outOf: 40, dueMs: null, reason: '', atMs: minute(at), fraction: 0 },
  ],
});

test('only the sitting’s best verdict earns points, whole or by stages', () => {
  const best = holding(first, 3);
  const work = [submission(attempt(kata, 'timed')), holding(first, 1), best, holding(first, 2)];
  expect(gradeOf(work)).toMatchObject({ points: 24, exam: { state: 'sat', attempt: first.id, submission: best.id } });
  expect(gradeOf(work, { set: { partial: false } })).toMatchObject({ points: 0, lateness: 'not-late' });
});

test('a pass counts until the grace ends, even if the learner had left', () => {
  const pointsAfter = (ms: number) =>
    gradeOf([submission(first, { at: new Date(minute(30) + ms) })], { leftMs: minute(5) }).points;
  expect([graceMs, graceMs + 1].map(pointsAfter)).toEqual([40, 0]);
});

test.for(['logical-clocks', 'raft-election', 'idempotent-payments'])('one pass of %s needs no writing', (slug) => {
  const sitting = sat(1, { assignment: slug, kata: slug });
  expect(gradeOf([submission(attemptOf(sitting))], { set: { kata: slug }, sittings: [sitting] })).toMatchObject({
    points: 40,
    state: 'met',
    missing: [],
  });
});

test('clocks from memory earns all or nothing for its one stage', () => {
  const sitting = sat(1, { assignment: 'logical-clocks', kata: 'logical-clocks' });
  const terms = { set: { kata: sitting.assignment }, sittings: [sitting] };
  const recalled = attemptOf(sitting, { mode: 'from-memory' });
  expect(gradeOf([submission(recalled, { part: 'process' })], terms)).toMatchObject({
    points: 40,
    shares: { held: 1, stages: 1 },
  });
  expect(gradeOf([holding(recalled, 1)], terms).points).toBe(0);
});

test('a pass after the kata’s own limit earns a longer exam’s points, and nothing else', () => {
  const sitting = sat(1, { deadlineMs: minute(90) });
  const work = [
    submission(attemptOf(sitting, { standardDeadlineAt: new Date(minute(30)) }), { at: new Date(minute(50)) }),
  ];
  expect(gradeOf(work, { sittings: [sitting] }).points).toBe(40);
  expect(passesThatCount(work, kata)).toEqual([]);
  expect(gradeIn(kata, work, { partial: true }).points).toBe(0);
});

test('a learner is absent only once their own window has closed, and never overdue', () => {
  const learner = { sittings: [], windows: [windowOf(100, 160)], extra: { percent: 0, minutes: 10 } };
  const grades = [-1, 70, 169, 170].map((now) => gradeOf([], { ...learner, now }));
  expect(grades.map(({ pending }) => pending)).toEqual(['exam-ahead', 'window', 'window', undefined]);
  expect(grades[3]).toMatchObject({ points: 0, lateness: 'not-late', dueMs: minute(170), exam: { state: 'missed' } });
});

test('a pass or an adjustment ends the wait for a verdict', () => {
  const error = submission(first, { outcome: 'internal-error' });
  expect(gradeOf([error]).pending).toBe('our-error');
  expect(gradeOf([error, submission(first)]).pending).toBeUndefined();
  expect(gradeOf([error], setTo(10, 70))).toMatchObject({ points: 10, pending: undefined });
});

test('a lower resit replaces the first grade, but only once it has ended and is judged', () => {
  const work = [holding(first, 3), holding(resit, 1)];
  expect(gradeOf(work, { sittings: [sat(), sat(2, { endedMs: null })] })).toMatchObject({
    points: 24,
    pending: 'attempt',
  });
  expect(gradeOf([...work, submission(resit, { outcome: 'queued' })], both)).toMatchObject({
    points: 24,
    pending: 'verdict',
  });
  expect(gradeOf([...work, submission(resit, { outcome: 'internal-error' })], both).points).toBe(24);
  expect(gradeOf(work, both)).toMatchObject({ points: 8, pending: undefined, exam: { sitting: 2 } });
});

test('a resit that submitted nothing replaces nothing', () => {
  expect(gradeOf([holding(first, 3)], both)).toMatchObject({ points: 24, pending: undefined, exam: { sitting: 1 } });
});

test('a resit replaces our error, and points that were set before it began', () => {
  const work = [submission(first, { outcome: 'internal-error' }), holding(resit, 2)];
  expect(gradeOf(work, { ...both, ...setTo(5, 70) })).toMatchObject({ points: 16, adjusted: 'no', pending: undefined });
  expect(gradeOf(work, { ...both, ...setTo(5, 140) }).points).toBe(5);
  expect(gradeOf([submission(resit, { outcome: 'queued' })], { ...both, ...setTo(0, 70) }).pending).toBe('verdict');
});

test.for<[string, Terms, SubmissionItem[]]>([
  ['window', { now: 70, windows: [{ ...windowOf(100, 160), sitting: 2 }] }, []],
  ['attempt', { sittings: [sat(), sat(2, { endedMs: null })] }, []],
  ['verdict', both, [submission(resit, { outcome: 'queued' })]],
  ['our-error', both, [submission(resit, { outcome: 'internal-error' }), holding(resit, 1)]],
])('a grade warns of a resit’s %s, and only earned points are exported meanwhile', ([pending, terms, later]) => {
  const earlier = [
    [],
    [holding(first, 3)],
    [submission(first)],
    [holding(first, 3), submission(first, { outcome: 'queued' })],
  ];
  const grades = earlier.map((work) => gradeOf([...work, ...later], terms));
  expect(grades.map((grade) => grade.pending)).toEqual(earlier.map(() => pending));
  expect(grades.map((grade) => (lacksFigure(grade) ? null : grade.points))).toEqual([null, 24, 40, null]);
});
