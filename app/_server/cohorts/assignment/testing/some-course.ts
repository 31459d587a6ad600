/** A learner's course for tests that need no database. */
import { usualTerms } from '#content/course/course.ts';
import type { KataTerms } from '#content/course/plan.ts';
import type { OwnMembership } from '#server/cohorts/cohort/own-memberships.ts';
import { ownCoursesOf, type OwnCourse } from '../own-course.ts';

/** `katas` holds the terms that an instructor has changed, by slug. Dates are in UTC, and the id is the name. */
export function someCourse(
  katas: Record<string, Partial<KataTerms>> = {},
  more: Partial<OwnMembership> = {},
): OwnCourse {
  const assignments = Object.entries(katas).map(([kata, terms]) => ({ kata, ...usualTerms, isSet: true, ...terms }));
  const cohort = {
    name: 'Spring',
    timeZone: 'UTC',
    archived: false,
    languages: [],
    incidents: [],
    datesOnly: false,
    assignments,
  };
  const member = {
    id: more.name ?? cohort.name,
    role: 'learner',
    joinedMs: 0,
    leftMs: null,
    extraPercent: 0,
    extraMinutes: 0,
  };
  return ownCoursesOf([{ ...cohort, ...member, ...more } as OwnMembership])[0]!;
}
