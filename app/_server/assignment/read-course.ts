/** Reads what a cohort's pages and its gradebook measure learners against. Checks no policy. */
import { courseOf, type Course } from '#content/course/course.ts';
import type { Due } from '#content/course/credit.ts';
import { momentOf } from '#domain/cohort/moment-of.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import { database } from '../database.ts';

export interface CohortCourse extends Course {
  /** The IANA name of the zone that its dates are in. */
  zone: string;
  dueOf: (accountId: string, kata: string) => Due;
}

/** Throws if the cohort does not exist. */
export async function readCourse(cohortId: string): Promise<CohortCourse> {
  const { timeZone, excuses, ...stored } = await database().cohort.findUniqueOrThrow({
    where: { id: cohortId },
    select: { timeZone: true, languages: true, incidents: true, assignments: true, excuses: true },
  });
  const [course, zone] = [courseOf(stored), storedZone(timeZone)];
  const duesMs = new Map(course.katas.map(({ kata, due }) => [kata, due === null ? null : momentOf(due, zone, 'due')]));
  const excused = new Set(excuses.map(({ accountId, kata }) => `${accountId} ${kata}`));
  return {
    ...course,
    zone,
    dueOf: (accountId, kata) => ({ dueMs: duesMs.get(kata) ?? null, excused: excused.has(`${accountId} ${kata}`) }),
  };
}
