import { expect, test } from 'vitest';
import { dayMs } from '#contract/time-units.ts';
import type { Mark } from '../prose/rubric.ts';
import type { InstructorReview, WorkItem } from '../standing/work.ts';
import { courseWith, member, someAssignment } from '../testing/grade-in.ts';
import { analysis, attempt } from '../testing/work-items.ts';
import type { Assignment } from './course.ts';
import { gradesOf } from './grade.ts';

const outage = 'outage-postmortem';
const marked = { partial: true, markedText: 'analysis' } as const;

const reviewOn = (day: number, mark: Mark): InstructorReview => ({
  outcome: mark === 'met' ? 'accepted' : 'returned',
  cohortIds: [member.cohortId],
  at: new Date(day * dayMs),
  by: { kind: 'instructor' },
  marks: Object.fromEntries([1, 2, 3, 4, 5, 6].map((line) => [`q${line}`, mark])),
});

/** Each version has the day of its submission, that of its review, and the mark on all its lines. */
function text(incident: string, ...versions: [submitted: number, reviewed: number, Mark][]): WorkItem[] {
  const practice = attempt(outage, 'practice', { incident });
  return versions.map(([day, reviewed, mark]) =>
    analysis(practice, { at: new Date(day * dayMs), reviews: [reviewOn(reviewed, mark)] }),
  );
}

/** It is due on day 10, and closes on day 20. */
function gradeOf(work: WorkItem[], terms: Partial<Assignment>) {
  const usual = { timed: false, dueMs: 10 * dayMs, closesMs: 20 * dayMs, latePercent: 50 };
  const course = courseWith(someAssignment(outage, { ...usual, ...terms }));
  const { points, lateness } = gradesOf([...text('first', [1, 2, 'met']), ...work], course, member, 99 * dayMs)[0]!;
  return `${points} ${lateness}`;
}

test.for<[string, number, number, string, string]>([
  ['before the due time', 2, 10, '20 not-late', '20 not-late'],
  ['within a week of a return after the close', 25, 32, '20 not-late', '20 not-late'],
  ['after the due time, and over a week after the return', 2, 12, '10 late', '15 late'],
  ['after the close, and over a week after the return', 2, 25, '0 not-late', '10 not-late'],
])('a revision %s earns the fair points', ([, returned, revised, whole, partial]) => {
  const work = text('second', [1, returned, 'missing'], [revised, 40, 'met']);
  expect([gradeOf(work, {}), gradeOf(work, marked)]).toEqual([whole, partial]);
  expect(gradeOf(work, { beforeReleases: true })).toBe('20 not-late');
});

test('a slow revision is late even if lateness costs nothing, and a prompt one after it stays late', () => {
  const work = text('second', [1, 2, 'missing'], [12, 13, 'partly'], [14, 15, 'met']);
  expect([gradeOf(work, marked), gradeOf(work, { ...marked, latePercent: null })]).toEqual(['15 late', '20 late']);
});

test('without marks, another analysis replaces a returned one at no cost', () => {
  expect(gradeOf([...text('second', [1, 12, 'missing']), ...text('third', [13, 14, 'met'])], {})).toBe('20 not-late');
});
