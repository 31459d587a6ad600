/**
 * What a new cohort still needs before its first day. It is computed from the database, so nobody ticks anything off.
 */
import { courseOf } from '#content/course/course.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import { countInvitations } from '#server/cohorts/roster/queries.ts';
import { database } from '#server/database.ts';

export interface FirstSteps {
  timeZone: string;
  /** How many katas are set, and how many of them have a date. Null until an instructor changes the course. */
  course: { katas: number; dated: number } | null;
  /** How many people have a personal link, and how many of them have joined. */
  invited: number;
  joined: number;
  /** An instructor of this cohort has started a kata as a learner would. */
  tried: boolean;
}

/** The caller must have checked that the actor manages the cohort. */
export async function selectFirstSteps(cohortId: string): Promise<FirstSteps> {
  const [{ timeZone, ...stored }, invitations, attempt] = await Promise.all([
    database().cohort.findUniqueOrThrow({
      where: { id: cohortId },
      select: { timeZone: true, languages: true, incidents: true, datesOnly: true, assignments: true },
    }),
    countInvitations(cohortId),
    database().attempt.findFirst({
      where: { account: { memberships: { some: { cohortId, role: 'instructor', leftAt: null } } } },
      select: { id: true },
    }),
  ]);
  const { katas } = courseOf(stored);
  const dated = katas.filter(({ opens, due }) => opens !== null || due !== null).length;
  const course = [stored.languages, stored.incidents, stored.assignments].some(({ length }) => length > 0)
    ? { katas: katas.length, dated }
    : null;
  return { timeZone: storedZone(timeZone), course, ...invitations, tried: attempt !== null };
}
