import { expect, test } from 'vitest';
import { dayMs } from '#contract/time-units.ts';
import type { WorkItem } from '../standing/work.ts';
import { member } from '../testing/grade-in.ts';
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
import { courseOf, type StoredCourse } from './course.ts';
import { gradesOf } from './grade.ts';
import { latenessOf } from './window.ts';

const clocks = 'logical-clocks';
const raft = 'raft-election';
const etcd = 'election-on-etcd';
const payments = 'idempotent-payments';
const outage = 'outage-postmortem';
const untouched: StoredCourse = { languages: [], incidents: [], datesOnly: false, assignments: [] };

const row = (kata: string, isSet = true) => ({ id: kata, kata, number: 1, isSet, title: null, points: 20 });
const undated = (stored: Partial<StoredCourse>) =>
  courseOf({ ...untouched, ...stored }, 'UTC', () => ({ opensMs: null, dueMs: null, closesMs: null }));

/** Under the earlier rules. */
const creditFor = (kata: string, work: WorkItem[], more: Partial<StoredCourse> = {}) =>
  gradesOf(work, undated({ assignments: [row(kata)], ...more }), member, 0).find((one) => one.kata === kata)!;

const explained = (kata: string) => explanation(kata, { review: accepted, at: new Date(0) });
const analysed = (incident: string, review = accepted) => analysis(attempt(outage, 'timed', { incident }), { review });

test('an upgraded cohort sets the required katas until an instructor chooses others', () => {
  const idsOf = (assignments: StoredCourse['assignments']) => undated({ assignments }).assignments.map(({ id }) => id);
  expect(idsOf([])).toEqual([clocks, raft, payments, outage]);
  expect(idsOf([row(etcd), row(clocks, false)])).toEqual([raft, etcd, payments, outage]);
  const further = { ...row(clocks), id: `${clocks}--2`, number: 2 };
  expect(idsOf([further])).toEqual([clocks, raft, payments, outage, further.id]);
});

test('an earlier assignment earns points only with an accepted explanation, but a variant needs none', () => {
  const pass = submission(attempt(raft, 'timed'));
  expect(creditFor(raft, [pass]).earned).toBe(0);
  expect(creditFor(raft, [pass, explanation(raft)]).earned).toBe(0);
  expect(creditFor(raft, [explained(raft)]).earned).toBe(0);
  expect(creditFor(raft, [pass, explained(raft)])).toMatchObject({ earned: 20, metMs: pass.at.getTime() });
  expect(creditFor(etcd, [submission(attempt(etcd, 'timed'))]).earned).toBe(20);
  expect(creditFor(etcd, [submission(attempt(etcd, 'practice'))]).earned).toBe(0);
});

test('only the cohort’s languages earn points, even within one attempt', () => {
  const timedAttempt = attempt(raft, 'timed');
  const first = submission(timedAttempt);
  const second = submission(timedAttempt, { language: 'python', at: into(timedAttempt, 30) });
  const python = { languages: ['python'] };
  expect(creditFor(raft, [first, explained(raft)], python).earned).toBe(0);
  expect(creditFor(raft, [first, second, explained(raft)], python).metMs).toBe(second.at.getTime());
});

test('the clocks kata counts from the first pass that meets its requirement, not a faster one later', () => {
  const one = submission(attempt(clocks, 'timed'));
  const two = submission(attempt(clocks, 'timed'));
  const remembered = submission(attempt(clocks, 'from-memory'), { part: 'process' });
  const faster = submission(attempt(clocks, 'from-memory'), { usedMs: 1 });
  expect(creditFor(clocks, [one, two, explained(clocks)]).metMs).toBeNull();
  expect(creditFor(clocks, [one, two, remembered, faster, explained(clocks)]).metMs).toBe(remembered.at.getTime());
});

test('the payments kata counts from the passing attempt’s first argument that is long enough', () => {
  const timedAttempt = attempt(payments, 'timed');
  const texts = [
    argument(timedAttempt, { words: 3, at: into(timedAttempt, 12) }),
    argument(timedAttempt, { at: into(timedAttempt, 15) }),
  ];
  const work = [submission(timedAttempt), ...texts, argument(timedAttempt), explained(payments)];
  expect(creditFor(payments, work).metMs).toBe(into(timedAttempt, 15).getTime());
});

test('the outage kata needs accepted analyses of two of the cohort’s incidents', () => {
  const texts = [analysed('a'), analysed('a'), analysed('b', returned), analysed('c'), analysed('d')];
  const metMs = (incidents: string[]) => creditFor(outage, [...texts, explained(outage)], { incidents }).metMs;
  expect(metMs([])).toBe(texts[2]!.at.getTime());
  expect(metMs(['a', 'd'])).toBe(texts[4]!.at.getTime());
  expect(metMs(['a', 'b'])).toBeNull();
});

test('a learner who submitted in time is not late, even if the review is pending or returns the work', () => {
  const pass = submission(attempt(raft, 'timed'));
  const dueMs = pass.at.getTime() + dayMs;
  const revised = explanation(raft, { review: accepted, at: new Date(dueMs + 9 * dayMs) });
  const first = explanation(raft, { at: pass.at });
  for (const texts of [[first], [{ ...first, review: returned }], [{ ...first, review: returned }, revised]]) {
    const { submittedMs } = creditFor(raft, [pass, ...texts]);
    expect(latenessOf(submittedMs, { dueMs, excused: false }, dueMs + 30 * dayMs)).toBe('not-late');
  }
});

test('a learner stays late after the work is done, until an instructor excuses it', () => {
  const pass = submission(attempt(raft, 'timed'));
  const dueMs = pass.at.getTime() - dayMs;
  const lateness = (work: WorkItem[], nowMs: number, excused = false) =>
    latenessOf(creditFor(raft, work).submittedMs, { dueMs, excused }, nowMs);
  expect(lateness([explained(raft)], dueMs + 59_999)).toBe('not-late');
  expect(lateness([explained(raft)], dueMs + 60_000)).toBe('overdue');
  expect(lateness([explained(raft), pass], dueMs + 30 * dayMs)).toBe('late');
  expect(lateness([explained(raft), pass], dueMs + 30 * dayMs, true)).toBe('excused');
});

test('a learner with two analyses in time does not become late when a later one is accepted', () => {
  for (const review of [waiting, returned])
    for (const later of ['b', 'c']) {
      const inTime = [explained(outage), analysed('a'), analysed('b', review)];
      const due = { dueMs: inTime[2]!.at.getTime(), movedMinutes: 0, excused: false };
      const credit = creditFor(outage, [...inTime, analysed(later)]);
      expect([credit.earned, latenessOf(credit.submittedMs, due, Infinity)]).toEqual([20, 'not-late']);
    }
});
