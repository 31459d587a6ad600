/** Grades the manual's examples with the real functions, and looks for each result on its page. */
import { expect, test } from 'vitest';
import type { Assignment } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { gradesOf, type Grade } from '#content/course/grade.ts';
import { scoreOf } from '#content/course/score.ts';
import type { Mark } from '#content/prose/rubric.ts';
import type { InstructorReview, SubmissionItem, WorkItem } from '#content/standing/work.ts';
import { minute, sat, someExam, windowOf } from '#content/testing/exam-terms.ts';
import { courseWith, member, someAssignment } from '#content/testing/grade-in.ts';
import { analysis, argument, attempt, submission } from '#content/testing/work-items.ts';
import { hourMs } from '#contract/time-units.ts';
import { tableOf, textOf } from './testing/pages.ts';

const courses = 'docs/teach/courses.md';
const raft = 'raft-election';

/** At noon. */
const october = (day: number): number => Date.UTC(2026, 9, day, 12);
const homework = someAssignment(raft, {
  partial: true,
  opensMs: october(1),
  dueMs: october(15),
  closesMs: october(22),
});

const gradeOf = (set: Assignment, work: WorkItem[], learner: Partial<Enrolment> = {}, nowMs = october(31)): Grade =>
  gradesOf(work, courseWith(set), { ...member, ...learner }, nowMs)[0]!;

const holding = (held: number): Partial<SubmissionItem> => ({ outcome: 'failed', held });

function raftAt(startMs: number, result: Partial<SubmissionItem> = {}, id = String(startMs)): SubmissionItem {
  const clock = { startedAt: new Date(startMs), deadlineAt: new Date(startMs + hourMs) };
  return submission(attempt(raft, 'timed', { id, ...clock }), result);
}

/** Gives the rubric's six lines these marks in turn. */
const review = (outcome: InstructorReview['outcome'], ...marks: Mark[]): InstructorReview => ({
  outcome,
  cohortIds: [member.cohortId],
  at: new Date(1),
  by: { kind: 'instructor', name: '' },
  marks: Object.fromEntries([0, 1, 2, 3, 4, 5].map((line) => [line, marks[line % marks.length]!])),
});

const payments = attempt('idempotent-payments', 'timed');
const argued = (...reviews: InstructorReview[]): WorkItem[] => [submission(payments), argument(payments, { reviews })];

test('each example of partial credit earns the points in its row', () => {
  const analysed = (incident: string, mark: Mark): WorkItem =>
    analysis(attempt('outage-postmortem', 'timed', { incident }), { reviews: [review('accepted', mark)] });
  const allMet = argument(payments, { reviews: [review('accepted', 'met')] });
  const pointsFor = (work: WorkItem[], terms: Partial<Assignment> = {}): number =>
    gradeOf(someAssignment(work[0]!.kata, { partial: true, ...terms }), work).points;
  expect(tableOf(courses, 'Give partial credit').map((row) => Number(row[2]))).toEqual([
    pointsFor([raftAt(october(14), holding(2))]),
    pointsFor([raftAt(october(14), holding(4))]),
    pointsFor([submission(attempt('logical-clocks', 'timed'))]),
    pointsFor([analysed('one', 'met'), analysed('other', 'partly')], { markedText: 'analysis' }),
    pointsFor(argued(review('accepted', 'met', 'missing')), { markedText: 'argument' }),
    pointsFor(argued(), { markedText: 'argument' }),
    pointsFor(argued(review('returned', 'met', 'missing')), { markedText: 'argument' }),
    pointsFor([submission(payments, holding(2)), allMet], { markedText: 'argument' }),
    pointsFor([submission(payments, holding(0)), allMet], { markedText: 'argument' }),
  ]);
});

test('late work earns the points that the manual says', () => {
  const work = [raftAt(october(14), holding(2)), raftAt(october(18))];
  const { late } = gradeOf({ ...homework, latePercent: 50 }, work);
  expect(textOf(courses)).toContain(`earns 50%, he gets ${late!.onTime} and half of the other ${late!.gained}`);
});

test('granted minutes move the due time as the manual says', () => {
  const dueAfter = (...grants: number[]): string => {
    const granted = grants.map((minutes, index) => {
      const startedMs = october(2 + index);
      return { kata: raft, startedMs, minutes, atMs: startedMs, cohortIds: null };
    });
    return new Date(gradeOf(homework, [], { granted }).dueMs!).toISOString().slice(11, 16);
  };
  expect(textOf(courses)).toContain(`10 in one and 15 in another, ${dueAfter()} becomes ${dueAfter(10, 15)}`);
});

test('an exam counts only stages, as the manual says', () => {
  const pointsFor = (kata: string, result: Partial<SubmissionItem> = {}): number => {
    const sitting = sat(1, { assignment: kata, kata });
    const clock = { id: sitting.attempt, startedAt: new Date(sitting.startedMs) };
    const work = [submission(attempt(kata, 'timed', clock), result)];
    return gradeOf(someExam({ kata, points: 30, partial: true }), work, { sittings: [sitting] }, minute(90)).points;
  };
  const clocks = 'logical-clocks';
  expect(pointsFor(payments.kata)).toBe(pointsFor(clocks));
  expect(textOf('docs/teach/exams.md')).toContain(
    `earns all ${pointsFor(clocks)}, and two of clocks' four stages earn ${pointsFor(clocks, holding(2))}.`,
  );
});

test('a resit changes the exports as the manual says', () => {
  const midterm = someExam({ kata: raft, points: 30, partial: true });
  const windows = [{ ...windowOf(100, 160, 2), assignment: raft }];
  /** `held` has the stages that held in each sitting. */
  const cellAt = (minutes: number, held: number[]): number | string => {
    const sittings = held.map((_, index) => sat(index + 1, { assignment: raft, kata: raft }));
    const work = sittings.map((one, index) => raftAt(one.startedMs, holding(held[index]!), one.attempt));
    return scoreOf(gradeOf(midterm, work, { sittings, windows }, minute(minutes)), minute(minutes)) ?? 'empty';
  };
  expect([cellAt(90, [2]), cellAt(200, [2, 1]), cellAt(200, [2]), cellAt(90, [0])]).toEqual([12, 6, 12, 'empty']);
  expect(textOf('docs/teach/exams.md')).toContain(`two of five stages earn ${cellAt(90, [2])} of 30 points`);
});
