import { expect, test } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import type { ReviewState, WorkItem } from '../standing/work.ts';
import { windowOf } from '../testing/exam-terms.ts';
import { gradeIn } from '../testing/grade-in.ts';
import {
  accepted,
  analysis,
  argument,
  attempt,
  explanation,
  into,
  returned,
  submission,
  waiting,
} from '../testing/work-items.ts';
import type { Adjustment, Enrolment, Granted } from './enrolment.ts';
import { owesWork } from './grade.ts';

const kata = 'idempotent-payments';
const timedAttempt = attempt(kata, 'timed');
const work = [submission(timedAttempt), argument(timedAttempt)];
const explainedAt = into(timedAttempt, 40);
const dueMs = into(timedAttempt, 60).getTime();

const gradeFor = (work: WorkItem[], set = kata, datesOnly = false) =>
  gradeIn(set, work, { points: 30, dueMs, datesOnly, nowMs: into(timedAttempt, 600).getTime() });

test('a grade says why its points are withheld', () => {
  const missing = { points: 0, metMs: null, submittedMs: null, lateness: 'overdue' };
  expect(gradeFor([])).toMatchObject({ ...missing, state: 'open' });
  expect(gradeFor([explanation(kata)])).toMatchObject({ ...missing, state: 'open' });
  expect(gradeFor(work)).toMatchObject({ ...missing, state: 'no-sentence' });
});

test('a review decides the points, but not when the work was submitted', () => {
  const submitted = { submittedMs: explainedAt.getTime(), lateness: 'not-late' };
  const sentence = explanation(kata, { at: explainedAt });
  expect(gradeFor([...work, sentence])).toMatchObject({ ...submitted, state: 'in-review', points: 0 });
  // The argument still waits, but counts without a review.
  expect(gradeFor([...work, { ...sentence, review: returned }])).toMatchObject({ ...submitted, state: 'returned' });
  expect(gradeFor([...work, { ...sentence, review: accepted }])).toMatchObject({ ...submitted, points: 30 });
});

test('a missing explanation makes nobody late in a cohort that had only dates at the upgrade', () => {
  expect(gradeFor(work, kata, true)).toMatchObject({ state: 'no-sentence', points: 0, lateness: 'not-late' });
});

test('a kata is in review only if a review could earn its points', () => {
  const outage = 'outage-postmortem';
  const analysed = (incident: string, review: ReviewState, mode: 'timed' | 'practice' = 'timed') =>
    analysis(attempt(outage, mode, { incident }), { review });
  const stateWith = (sentence: ReviewState, ...analyses: WorkItem[]) =>
    gradeFor([explanation(outage, { review: sentence }), analysed('a', accepted), ...analyses], outage).state;
  expect(stateWith(accepted, analysed('b', returned), analysed('c', waiting))).toBe('in-review');
  expect(stateWith(accepted, analysed('b', returned), analysed('c', waiting, 'practice'))).toBe('returned');
  expect(stateWith(accepted, analysed('b', returned), analysed('a', waiting))).toBe('returned');
  expect(stateWith(returned, analysed('b', accepted), analysed('c', waiting))).toBe('returned');
  expect(stateWith(waiting, analysed('b', returned))).toBe('returned');
});

const redis = 'payments-on-redis';
const pass = submission(attempt(redis, 'timed'));
const adjustment = (more: Partial<Adjustment>): Adjustment => ({
  id: '',
  assignment: redis,
  points: null,
  outOf: 20,
  dueMs: null,
  reason: 'An appeal.',
  atMs: 0,
  fraction: 0,
  ...more,
});

test('the latest adjusted points stand, and the grade says when later work earns more', () => {
  const adjustments = [adjustment({ points: 3 }), adjustment({ points: 7.5 }), adjustment({ dueMs })];
  expect(gradeIn(redis, [], { adjustments })).toMatchObject({ points: 7.5, earned: 0, adjusted: 'yes' });
  expect(gradeIn(redis, [pass], { adjustments })).toMatchObject({ points: 7.5, earned: 20, adjusted: 'overtaken' });
  const copied = [adjustment({ points: 0, fraction: 1 })];
  for (const points of [20, 40])
    expect(gradeIn(redis, [pass], { adjustments: copied, points })).toMatchObject({ points: 0, adjusted: 'yes' });
  expect(gradeIn(kata, [], { adjustments })).toMatchObject({ points: 0, adjusted: 'no', dueMs: null });
});

test('a personal due time, extra time and granted minutes each keep a learner in time', () => {
  const early = pass.at.getTime() - 15 * minuteMs;
  const latenessWith = (terms: Partial<Enrolment>) => gradeIn(redis, [pass], { dueMs: early, ...terms }).lateness;
  const grant = (minutes: number, more: Partial<Granted> = {}) => ({
    kata: redis,
    startedMs: 0,
    minutes,
    atMs: 5,
    cohortIds: ['ours'],
    ...more,
  });
  expect(latenessWith({})).toBe('late');
  expect(latenessWith({ windows: [{ ...windowOf(0, 0), dueMs: pass.at.getTime() }] })).toBe('not-late');
  expect(latenessWith({ extra: { percent: 50, minutes: 0 } })).toBe('not-late');
  expect(latenessWith({ granted: [grant(15)] })).toBe('not-late');
  expect(latenessWith({ granted: [grant(10), grant(5, { cohortIds: null })] })).toBe('not-late');
  expect(latenessWith({ granted: [grant(15), grant(1, { atMs: 9e12 })], leftMs: 8e12 })).toBe('not-late');
  // Nothing moves for another cohort's minutes, a much later attempt's, a fresh start's or last year's.
  expect(latenessWith({ granted: [grant(15, { cohortIds: ['theirs'] })] })).toBe('late');
  expect(latenessWith({ granted: [grant(15, { startedMs: early + 16 * minuteMs })] })).toBe('late');
  expect(latenessWith({ extra: { percent: 0, minutes: 14 }, granted: [grant(14), grant(14, { startedMs: 1 })] })).toBe(
    'late',
  );
  expect(latenessWith({ granted: [grant(15)], joinedMs: 6 })).toBe('late');
});

test('a grade lists what is missing', () => {
  const clocks = 'logical-clocks';
  expect(gradeFor([]).missing).toEqual(['pass', 'argument', 'sentence']);
  expect(gradeFor([submission(timedAttempt), explanation(kata)]).missing).toEqual(['argument', 'review']);
  expect(gradeFor([submission(attempt(clocks, 'timed'))], clocks).missing).toEqual(['from-memory', 'sentence']);
  expect(gradeFor([pass], redis).missing).toEqual([]);
});

test('shares are late only if the work behind them was', () => {
  const raft = 'raft-election';
  const timed = attempt(raft, 'timed');
  const terms = { partial: true, dueMs: into(timed, 20).getTime(), nowMs: Infinity };
  const holding = (held: number, minute: number) =>
    submission(timed, { outcome: 'failed', held, at: into(timed, minute) });
  const inTime = gradeIn(raft, [holding(3, 10), holding(3, 25)], terms);
  expect([inTime.lateness, owesWork(inTime, terms.dueMs), owesWork(inTime, Infinity)]).toEqual([
    'not-late',
    true,
    false,
  ]);
  expect(gradeIn(raft, [holding(3, 10), holding(4, 25)], terms).lateness).toBe('late');
  expect(gradeIn(raft, [holding(3, 10), explanation(raft, { at: into(timed, 25) })], terms).lateness).toBe('late');
  expect(gradeIn(raft, [holding(0, 10)], terms).lateness).toBe('overdue');
});

test('adjusted points are never overdue, and late only if the work before them was', () => {
  const latenessOf = (work: WorkItem[], atMs: number) =>
    gradeIn(redis, work, { dueMs: 0, nowMs: Infinity, adjustments: [adjustment({ points: 15, atMs })] }).lateness;
  expect(latenessOf([], pass.at.getTime())).toBe('not-late');
  expect(latenessOf([pass], pass.at.getTime() - 1)).toBe('not-late');
  expect(latenessOf([pass], pass.at.getTime() + 1)).toBe('late');
});
