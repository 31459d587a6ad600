/** What a change to a course does to its learners' points, and whether the instructor has seen that. */
import { hash } from 'node:crypto';
import type { Course } from '#content/course/course.ts';
import type { Preview } from '#contract/teaching/point-changes.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Reading } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { nameChanges } from '#domain/grade/name-changes.ts';
import { pointChanges, type PointChange } from '#domain/grade/point-changes.ts';
import type { CourseChange } from '#domain/work/exam/extend-clocks.ts';
import { readGradesUnder } from '#domain/work/standing/grades.ts';
import { asCohort } from '#server/readers.ts';
import { refused, type Refused } from '#server/refusal.ts';

/**
 * A class at work changes the list faster than anyone can read it. So a second preview also covers the next minute's
 * work, and its dialog says so.
 */
const leewayMs = minuteMs;

/** Nothing was stored. The same save goes through if it carries the preview's `confirmation`. */
export type Unconfirmed = Refused & { preview: Preview };

/** Prisma rolls a transaction back only if it throws. */
class RolledBack extends Error {
  readonly preview: Preview;

  constructor(preview: Preview) {
    super('Nothing was saved, because this would change learners’ points. Confirm it first.');
    this.preview = preview;
  }
}

/** Catches what `requireConfirmation` throws, outside its transaction. */
export function asUnconfirmed(error: unknown): Unconfirmed {
  if (error instanceof RolledBack) return { ...refused(error.message), preview: error.preview };
  throw error;
}

/** `among` narrows the learners to some accounts. */
export async function readChanges(
  reading: Reading,
  { cohort, before, after, former }: CourseChange,
  among?: readonly string[],
): Promise<PointChange[]> {
  const [old, next] = await readGradesUnder(asCohort(cohort, reading), [before, after], among, { former });
  return pointChanges(old!, next!);
}

/** Throws unless the change touches nobody's points, or `confirmation` covers it. `subject` identifies the change. */
export async function requireConfirmation(
  reading: Reading,
  { cohort, confirmation }: { cohort: string; confirmation?: string },
  subject: unknown,
  listChanges: () => PointChange[] | Promise<PointChange[]>,
): Promise<void> {
  const change = fingerprint([cohort, subject]);
  const [seenChange, seenList, untilMs] = confirmation?.split('.') ?? [];
  if (seenChange === change && now().getTime() < Number(untilMs)) return;

  const changes = await listChanges();
  const list = fingerprint(changes);
  if (seenChange === change && seenList === list) return;
  const moved = await nameChanges(reading, cohort, changes);
  if (moved.length === 0) return;

  const outdatedBy = confirmation === undefined ? null : seenChange === change ? 'grades' : 'course';
  throw new RolledBack({
    moved,
    outdatedBy,
    confirmation: [change, list, outdatedBy === 'grades' ? now().getTime() + leewayMs : 0].join('.'),
  });
}

const fingerprint = (value: unknown): string => hash('sha256', JSON.stringify(value), 'base64url');

/** It names the terms that decide no points, so that a term which is added later is previewed unless it is listed. */
const unscored = new Set(['title', 'examMinutes', 'examFromMemory', 'examHints', 'examNamed']);

export const scoredCourseJson = (course: Course): string =>
  JSON.stringify(course, (term, value: unknown) => (unscored.has(term) ? undefined : value));
