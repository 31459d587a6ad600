import { expect, it } from 'vitest';
import type { StoredAssignment } from '#content/course/stored-assignment.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { attempt, submission } from '#content/testing/work-items.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { courseProgress } from '#server/cohorts/assignment/course-progress.ts';
import { someCourse } from '#server/cohorts/assignment/testing/some-course.ts';
import { canRise, cautionFor, limitPassed, mayRaise } from './open-points.ts';

const raft = 'raft-election';
const gradesOf = (terms: Partial<StoredAssignment>, work: WorkItem[] = [], nowMs = 0) =>
  courseProgress([someCourse({ [raft]: terms })], { work, attempts: [] }, nowMs).grades[raft]!;
const holding = (length: number, kind = 'failed') =>
  ({ kind, stages: Array.from({ length }, () => ({ outcome: 'held' })) }) as Verdict;

it('the workbench asks for its points again only after a verdict that may raise them', () => {
  const grades = gradesOf({ partial: true }, [submission(attempt(raft, 'timed'), { outcome: 'failed', held: 2 })]);
  expect([1, 2, 3].map((held) => mayRaise(grades, 'timed', holding(held)))).toEqual([false, false, true]);
  expect(mayRaise(grades, 'practice', holding(3))).toBe(false);
  expect(mayRaise(gradesOf({}), 'timed', holding(3))).toBe(false);
  expect(mayRaise(gradesOf({}), 'timed', holding(5, 'passed'))).toBe(true);
});

it('a clock runs past the due time if it starts in time and outlasts the due minute', () => {
  const [grade] = gradesOf({ due: '2027-02-12T12:00' });
  const startsMs = ['11:01:00', '11:01:01', '12:00:59', '12:01:00'].map((time) => Date.parse(`2027-02-12T${time}Z`));
  expect(startsMs.map((ms) => limitPassed(grade!, ms, ms + 3_600_000))).toEqual([null, 'due time', 'due time', null]);
});

it('an open attempt says that it began too early, or runs past the close', () => {
  const at = (time: string) => Date.parse(`2027-02-12T${time}Z`);
  const terms = { title: 'Drill', opens: '2027-02-12T09:00', closes: '2027-02-12T12:00' };
  const cautionFrom = (startedAt: number) => {
    const open = { mode: 'timed', state: { kind: 'open' }, startedAt, deadlineAt: startedAt + 3_600_000 } as const;
    return cautionFor(gradesOf(terms, [], startedAt + 600_000)[0]!, open, { kata: {} });
  };
  expect(['08:55', '09:00', '11:30'].map(at).map(cautionFrom)).toEqual([
    'This attempt began before the opening, so it earns no points.',
    null,
    'The clock runs past the close.',
  ]);
  expect(['12:00:59', '12:01'].map((time) => canRise(gradesOf(terms, [], at(time))[0]!))).toEqual([true, false]);
});
