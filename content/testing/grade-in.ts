/** Assignments, courses and grades for tests that need no database. */
import { findKata } from '../catalogue.ts';
import type { Assignment, Course } from '../course/course.ts';
import type { Enrolment } from '../course/enrolment.ts';
import { gradesOf, type Grade } from '../course/grade.ts';
import { defaultTerms } from '../course/terms.ts';
import type { WorkItem } from '../standing/work.ts';

export const member: Enrolment = {
  cohortId: 'ours',
  joinedMs: 0,
  leftMs: null,
  extra: { percent: 0, minutes: 0 },
  granted: [],
  adjustments: [],
  excused: [],
  windows: [],
  sittings: [],
};

/** Homework against the clock for 20 points, without dates. */
export const someAssignment = (kata: string, over: Partial<Assignment> = {}): Assignment => ({
  ...defaultTerms,
  id: kata,
  kata,
  definition: findKata(over.kata ?? kata)!,
  title: findKata(kata)!.title,
  points: 20,
  opensMs: null,
  dueMs: null,
  closesMs: null,
  timed: true,
  earlier: null,
  beforeReleases: false,
  ...over,
});

export const courseWith = (...assignments: Assignment[]): Course => ({
  assignments,
  zone: 'UTC',
  incidents: null,
  personalIncidents: false,
});

interface EarlierTerms extends Partial<Enrolment> {
  points?: number;
  partial?: boolean;
  datesOnly?: boolean;
  dueMs?: number;
  nowMs?: number;
}

/** In a course of one assignment under the earlier rules, which ask for the most. */
export function gradeIn(kata: string, work: readonly WorkItem[], terms: EarlierTerms = {}): Grade {
  const { points = 20, partial = false, datesOnly = false, dueMs = null, nowMs = 0, ...learner } = terms;
  const assignment = someAssignment(kata, { points, partial, dueMs, earlier: { locked: false, datesOnly } });
  return gradesOf(work, courseWith(assignment), { ...member, ...learner }, nowMs)[0]!;
}
