/** What a change to a course does to its learners' points, and whether the instructor has seen that. */
import { hash } from 'node:crypto';
import { z } from 'zod';
import type { Course } from '#content/course/course.ts';
import type { Preview } from '#contract/teaching/point-changes.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Reading } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { nameChanges } from '#domain/grade/name-changes.ts';
import { pointChanges } from '#domain/grade/point-changes.ts';
import { readGradesUnder } from '#domain/grade/read-grades.ts';

export const confirmationSchema = z.string().max(200).optional();

/**
 * A class at work changes the list faster than anyone can read it. So a second preview also covers the next minute's
 * work, and its dialog says so.
 */
const leewayMs = minuteMs;

export interface CourseChange {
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
  const changes = pointChanges(old!, next!);
  const list = fingerprintOf(changes);
  if (seenCourses === courses && seenList === list) return null;
  const moved = await nameChanges(reading, cohort, changes);
  if (moved.length === 0) return null;

  const outdatedBy = confirmation === undefined ? null : seenCourses === courses ? 'grades' : 'course';
  return {
    moved,
    outdatedBy,
    confirmation: [courses, list, outdatedBy === 'grades' ? now().getTime() + leewayMs : 0].join('.'),
  };
}

const fingerprintOf = (value: unknown): string => hash('sha256', JSON.stringify(value), 'base64url');

/** It names the terms that decide no points, so that a term which is added later is previewed unless it is listed. */
const unscored = new Set(['title', 'examMinutes', 'examFromMemory', 'examHints', 'examNamed']);

const scoringOf = (course: Course): string =>
  JSON.stringify(course, (term, value: unknown) => (unscored.has(term) ? undefined : value));
