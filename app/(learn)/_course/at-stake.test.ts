import { expect, it } from 'vitest';
import type { KataTerms } from '#content/course/plan.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { attempt, submission } from '#content/testing/work-items.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { courseProgressOf } from '#server/cohorts/assignment/course-progress.ts';
import { someCourse } from '#server/cohorts/assignment/testing/some-course.ts';
import { mayRaise, runsPastDue } from './at-stake.ts';

const raft = 'raft-election';
const stakesOf = (terms: Partial<KataTerms>, work: WorkItem[] = []) =>
  courseProgressOf([someCourse({ [raft]: terms })], { work, attempts: [] }, 0).stakes[raft]!;
const holding = (length: number, kind = 'failed') =>
  ({ kind, stages: Array.from({ length }, () => ({ outcome: 'held' })) }) as Verdict;

it('the workbench asks for its points again only after a verdict that may raise them', () => {
  const stakes = stakesOf({ partial: true }, [submission(attempt(raft, 'timed'), { outcome: 'failed', held: 2 })]);
  expect([1, 2, 3].map((held) => mayRaise(stakes, 'timed', holding(held)))).toEqual([false, false, true]);
  expect(mayRaise(stakes, 'practice', holding(3))).toBe(false);
  expect(mayRaise(stakesOf({}), 'timed', holding(3))).toBe(false);
  expect(mayRaise(stakesOf({}), 'timed', holding(5, 'passed'))).toBe(true);
});

it('a clock runs past the due time if it starts in time and outlasts the due minute', () => {
  const [stake] = stakesOf({ due: '2027-02-12T12:00' });
  const startsMs = ['11:01:00', '11:01:01', '12:00:59', '12:01:00'].map((time) => Date.parse(`2027-02-12T${time}Z`));
  expect(startsMs.map((ms) => runsPastDue(stake!, ms, ms + 3_600_000))).toEqual([false, true, true, false]);
});
