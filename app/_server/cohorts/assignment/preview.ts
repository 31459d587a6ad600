/** What a change to a course does to its learners' points, and whether the instructor has seen that. */
import { hash } from 'node:crypto';
import { z } from 'zod';
import type { Course } from '#content/course/course.ts';
import type { Preview } from '#contract/teaching/point-changes.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Reading } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { nameChanges } from '#domain/grade/name-changes.ts';
import { pointChanges, type PointChange } from '#domain/grade/point-changes.ts';
import { readGradesUnder, type CohortGrades } from '#domain/grade/read-grades.ts';

export const confirmationSchema = z.string().max(200).optional();

/**
 * A class at work changes the list faster than anyone can read it. So a second preview also covers the next minute's
 * work, and its dialog says so.
 */
const leewayMs = minuteMs;

interface CourseChange {
  cohort: string;
  before: Course;
  after: Course;
}

/** Null if the change may be stored: it touches nobody's points, or `confirmation` covers it. */
export async function previewUnlessConfirmed(
  reading: Reading,
  { cohort, before, after }: CourseChange,
  confirmation?: string,
): Promise<Preview | null> {
  if (scoringOf(before) === scoringOf(after)) return null;
  const courses = fingerprintOf([cohort, scoringOf(before), scoringOf(after)]);
  const [seenCourses, seenList, untilMs] = confirmation?.split('.') ?? [];
  if (seenCourses === courses && now().getTime() < Number(untilMs)) return null;

  const [old, next] = await readGradesUnder(reading, cohort, [before, after]);
  const changes = [...pointChanges(old!, next!), ...keptAdjustments(before, next!)];
  const list = fingerprintOf(changes);
  if (seenCourses === courses && seenList === list) return null;
  const groups = await nameChanges(reading, cohort, changes);
  if (groups.length === 0) return null;

  const outdatedBy = confirmation === undefined ? null : seenCourses === courses ? 'grades' : 'course';
  return {
    moved: groups.filter(({ from, to }) => from !== to),
    kept: groups.filter(({ from, to }) => from === to),
    outdatedBy,
    confirmation: [courses, list, outdatedBy === 'grades' ? now().getTime() + leewayMs : 0].join('.'),
  };
}

const fingerprintOf = (value: unknown): string => hash('sha256', JSON.stringify(value), 'base64url');

/** It names the terms that decide no points, so that a term which is added later is previewed unless it is listed. */
const timing = new Set(['opens', 'due', 'locked', 'zone', 'duesMs', 'windows', 'minutes', 'mode', 'hints']);

const scoringOf = (course: Course): string =>
  JSON.stringify(course, (term, value: unknown) => (timing.has(term) ? undefined : value));

function keptAdjustments(before: Course, { learners }: CohortGrades): PointChange[] {
  const worths = new Map(before.katas.map(({ kata, points }) => [kata, points]));
  return [...learners.keys()].toSorted().flatMap((accountId) =>
    learners
      .get(accountId)!
      .grades.filter(({ kata, adjusted, outOf }) => adjusted !== 'no' && outOf !== (worths.get(kata) ?? outOf))
      .map(({ kata, points }) => ({ accountId, kata, from: points, to: points })),
  );
}
