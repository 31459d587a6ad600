/** A learner's grade in a course of one kata, for tests that need no database. */
import { usualTerms } from '../course/course.ts';
import type { Enrolment } from '../course/enrolment.ts';
import { gradesOf, type Grade } from '../course/grade.ts';
import type { WorkItem } from '../standing/work.ts';

interface Terms extends Partial<Enrolment> {
  points?: number;
  partial?: boolean;
  datesOnly?: boolean;
  dueMs?: number;
  nowMs?: number;
}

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

export function gradeIn(kata: string, work: readonly WorkItem[], terms: Terms = {}): Grade {
  const { points = 20, partial = false, datesOnly = false, dueMs, nowMs = 0, ...learner } = terms;
  const katas = [{ ...usualTerms, kata, points, partial }];
  const duesMs = new Map(dueMs === undefined ? [] : [[kata, dueMs]]);
  const course = { katas, languages: null, incidents: null, datesOnly, zone: 'UTC', duesMs, windows: [] };
  return gradesOf(work, course, { ...member, ...learner }, nowMs)[0]!;
}
