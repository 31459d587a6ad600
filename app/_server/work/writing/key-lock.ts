/** What a writer's cohorts, taken together, say about a key. The strictest decides. */
import type { Course } from '#content/course/course.ts';
import { keyTerms, type KeySubject } from '#content/course/keys.ts';
import { isPast } from '#content/course/window.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readLastCloseMs } from '#domain/work/writing/class-close.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';

/** What must happen before a key opens. */
export interface KeyWait {
  /** The last close that is still to come, in ms since 1970. */
  closeMs: number | null;
  untilAccepted: boolean;
}

export interface KeyLock extends KeyWait {
  /** Whether some homework ties the key to its close, even a past one. */
  hasClose: boolean;
  /** The ids of the cohorts in which a text earns nothing once its writer has seen the key. */
  forfeitsIn: string[];
}

/** By cohort id. */
export type Courses = ReadonlyMap<string, Course>;

export const readCourses = async (cohortIds: readonly string[]): Promise<Courses> =>
  new Map(await Promise.all(cohortIds.map(async (id) => [id, await readCourse(database(), id)] as const)));

export async function selectKeyLock(subject: KeySubject, courses: Courses): Promise<KeyLock> {
  const cohorts = [...courses].map(([id, course]) => ({ id, zone: course.zone, ...keyTerms(course, subject) }));
  const closes = await Promise.all(
    cohorts
      .filter(({ closing }) => closing.length > 0)
      .map(({ id, zone, closing }) => readLastCloseMs(asCohort(id), zone, closing)),
  );
  const ahead = closes.filter((closeMs) => !isPast(closeMs, now().getTime()));
  return {
    closeMs: ahead.length > 0 ? Math.max(...ahead) : null,
    untilAccepted: cohorts.some(({ untilAccepted }) => untilAccepted),
    hasClose: closes.length > 0,
    forfeitsIn: cohorts.filter(({ forfeits }) => forfeits).map(({ id }) => id),
  };
}

/** Null if the key is open. */
export const waitFor = ({ closeMs, untilAccepted }: KeyWait, isAccepted: boolean): KeyWait | null =>
  closeMs === null && (isAccepted || !untilAccepted) ? null : { closeMs, untilAccepted: untilAccepted && !isAccepted };
