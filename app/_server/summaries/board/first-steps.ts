/**
 * What a new cohort still needs before its first day. It is computed from the database, so nobody ticks anything off.
 */
import { hasStaffTried } from '#domain/work/summary/board.ts';
import { isStandardCourse } from '#server/cohorts/assignment/twelve-weeks.ts';
import { countInvitations } from '#server/cohorts/roster/queries.ts';
import { asCohort } from '#server/readers.ts';
import { readCohortCourse } from './select-board.ts';

export interface FirstSteps {
  timeZone: string;
  /** How many assignments there are, and how many of them have a date. Null until an instructor changes the course. */
  course: { assignments: number; dated: number } | null;
  /** How many people have a personal link, and how many of them have joined. */
  invited: number;
  joined: number;
  /** An instructor of this cohort has started a kata as a learner would. */
  tried: boolean;
}

/** The caller must have checked that the actor manages the cohort. */
export async function selectFirstSteps(cohortId: string): Promise<FirstSteps> {
  const [course, invitations, tried] = await Promise.all([
    readCohortCourse(cohortId),
    countInvitations(cohortId),
    hasStaffTried(asCohort(cohortId)),
  ]);
  const { assignments, zone } = course;
  const dated = assignments.filter(({ opens, due, closes }) => (opens ?? due ?? closes) !== null).length;
  return {
    timeZone: zone,
    course: course.incidents === null && isStandardCourse(course) ? null : { assignments: assignments.length, dated },
    ...invitations,
    tried,
  };
}
