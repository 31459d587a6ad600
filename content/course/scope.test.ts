import { expect, test } from 'vitest';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import type { AttemptItem, WorkItem } from '../standing/work.ts';
import { sat, someExam } from '../testing/exam-terms.ts';
import { courseWith, member, someAssignment } from '../testing/grade-in.ts';
import { accepted, analysis, attempt, returned, submission } from '../testing/work-items.ts';
import type { Assignment } from './course.ts';
import type { Enrolment, OtherWindow } from './enrolment.ts';
import { gradesOf, owesWork } from './grade.ts';

const raft = 'raft-election';
const day = (count: number): number => Date.UTC(2026, 2, 1) + count * dayMs;
const window = { opensMs: day(10), dueMs: day(20), closesMs: day(30) };

const begunAt = (ms: number, kata = raft, more: Partial<AttemptItem> = {}) =>
  attempt(kata, 'timed', { startedAt: new Date(ms), deadlineAt: new Date(ms + 60 * minuteMs), ...more });
const passAt = (ms: number, begunMs = ms - minuteMs) => submission(begunAt(begunMs), { at: new Date(ms) });

const gradeOf = (work: WorkItem[], learner: Partial<Enrolment> = {}, over: Partial<Assignment> = {}) =>
  gradesOf(
    work,
    courseWith(someAssignment(over.kata ?? raft, { ...window, ...over })),
    { ...member, ...learner },
    day(40),
  )[0]!;

const other = (dates: Partial<OtherWindow>): OtherWindow => ({
  assignment: raft,
  opensMs: null,
  dueMs: null,
  closesMs: null,
  isPersonal: true,
  sitting: 1,
  ...dates,
});

test('a pass earns all the points without a sentence', () => {
  expect(gradeOf([passAt(day(15))])).toMatchObject({ points: 20, state: 'met', missing: [], lateness: 'not-late' });
});

test('an attempt earns points only if it began after the opening', () => {
  expect(gradeOf([passAt(day(10) + minuteMs, day(10) - 1)])).toMatchObject({ points: 0, outside: 'early' });
  expect(gradeOf([passAt(day(10) + minuteMs, day(10))]).points).toBe(20);
});

test('work is late after the due minute, and earns nothing after the closing minute', () => {
  expect(gradeOf([passAt(day(20) + minuteMs)])).toMatchObject({ points: 20, lateness: 'late' });
  expect(gradeOf([passAt(day(30) + minuteMs - 1)]).points).toBe(20);
  const closed = gradeOf([passAt(day(30) + minuteMs)]);
  expect(closed).toMatchObject({ points: 0, lateness: 'overdue', outside: 'after-close' });
  expect(owesWork(closed, day(40))).toBe(false);
});

test('stages from within the window keep their shares beside a pass outside it', () => {
  const failure = submission(begunAt(day(15)), { outcome: 'failed', held: 2 });
  expect(gradeOf([passAt(day(1)), failure, passAt(day(35))], {}, { partial: true }).points).toBe(8);
});

test('homework without a due time is due at its close', () => {
  expect(gradeOf([], {}, { dueMs: null })).toMatchObject({ dueMs: day(30), lateness: 'overdue' });
});

test('an earlier assignment’s dates limit no points', () => {
  const terms = { kata: 'election-on-etcd', earlier: { locked: true, datesOnly: false } };
  for (const ms of [day(1), day(35)]) expect(gradeOf([submission(begunAt(ms, terms.kata))], {}, terms).points).toBe(20);
});

test('each date is the learner’s own, or else their section’s, or else the usual one', () => {
  const windows = [other({ dueMs: day(25) }), other({ dueMs: day(22), closesMs: day(33), isPersonal: false })];
  expect(gradeOf([], { windows })).toMatchObject({ opensMs: day(10), dueMs: day(25), closesMs: day(33) });
});

test('a due time after the close keeps the homework open', () => {
  const windows = [other({ dueMs: day(36) })];
  expect(gradeOf([passAt(day(35))], { windows })).toMatchObject({ points: 20, lateness: 'not-late' });
});

test('extra time moves the close too', () => {
  const extra = { percent: 0, minutes: 30 };
  expect(gradeOf([passAt(day(30) + 30 * minuteMs)], { extra }).points).toBe(20);
});

test('a text that was submitted in time may be revised after the close', () => {
  const kata = 'outage-postmortem';
  const one = begunAt(day(15), kata, { incident: 'a' });
  const two = begunAt(day(16), kata, { incident: 'b' });
  const revision = analysis(two, { review: accepted, at: new Date(day(35)) });
  const reviews = [
    {
      outcome: 'returned' as const,
      cohortIds: [member.cohortId],
      at: new Date(day(31)),
      by: { kind: 'instructor' as const },
    },
  ];
  const work = [analysis(one, { review: accepted }), analysis(two, { review: returned, reviews }), revision];
  expect(gradeOf(work, {}, { kata })).toMatchObject({ points: 20, lateness: 'not-late' });
});

test('homework, a midterm and a final on one kata each need their own work', () => {
  const exams = [2, 3].map((number) => someExam({ kata: raft, id: `${raft}--${number}` }));
  const course = courseWith(someAssignment(raft), ...exams);
  const midterm = sat(1, { assignment: exams[0]!.id });
  const pass = submission(begunAt(midterm.startedMs, raft, { id: midterm.attempt }));
  const pointsOf = (work: WorkItem[]) =>
    gradesOf(work, course, { ...member, sittings: [midterm] }, day(40)).map(({ points }) => points);
  expect(pointsOf([pass])).toEqual([0, 40, 0]);
  expect(pointsOf([pass, passAt(day(1))])).toEqual([20, 40, 0]);
});

test('an exam’s work is never the homework’s, so its pass is not after the close, and its minutes move no date', () => {
  const sittingOn = (count: number) => sat(1, { assignment: `${raft}--2`, startedMs: day(count) });
  const pass = submission(begunAt(day(35), raft, { id: sittingOn(35).attempt }), { at: new Date(day(35) + minuteMs) });
  expect(gradeOf([pass], { sittings: [sittingOn(35)] })).toMatchObject({ points: 0, outside: undefined });

  const granted = [5, 15].map((count) => ({
    kata: raft,
    startedMs: day(count),
    minutes: count,
    atMs: 1,
    cohortIds: null,
  }));
  expect(gradeOf([], { granted }).movedMinutes).toBe(15);
  expect(gradeOf([], { granted, sittings: [sittingOn(15)] }).movedMinutes).toBe(0);
});

test('adjusted points keep their share when the worth changes', () => {
  const pointsOf = (points: number, outOf: number, worth: number) => {
    const adjustments = [{ id: '', assignment: raft, points, outOf, dueMs: null, reason: '', atMs: 0, fraction: 0 }];
    return gradeOf([], { adjustments }, { points: worth }).points;
  };
  expect([pointsOf(36, 40, 20), pointsOf(10, 30, 20), pointsOf(0, 0, 20)]).toEqual([18, 6.67, 0]);
  // Earlier versions could leave more points than the worth.
  expect([20, 30, 40].map((worth) => pointsOf(36, 20, worth))).toEqual([36, 30, 36]);
});
