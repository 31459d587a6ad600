/** A learner's course for tests that need no database. */
import type { StoredAssignment } from '#content/course/stored-assignment.ts';
import { ownCourses, type OwnCourse, type OwnMembership } from '#domain/work/access/own-courses.ts';

/** `katas` holds the terms that an instructor has changed, by id. Those without a title have the earlier rules. Dates are in UTC, and the cohort's id is its name. */
export function someCourse(
  katas: Record<string, Partial<StoredAssignment>> = {},
  more: Partial<OwnMembership> = {},
): OwnCourse {
  const assignments = Object.entries(katas).map(([id, terms]) => {
    const [kata, number = 1] = id.split('--');
    return { id, kata, number: Number(number), isSet: true, title: null, timed: true, ...terms };
  });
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
  return ownCourses([{ ...cohort, ...member, ...more } as OwnMembership])[0]!;
}
