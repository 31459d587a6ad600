/** The courses of a learner's cohorts, with their dates as instants. */
import { courseOf, type Course } from '#content/course/course.ts';
import { momentOf, wallAt, type DateRole } from '#domain/cohort/moment-of.ts';
import { learnsIn, type OwnMembership } from '../cohort/own-memberships.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import type { CohortDates, DateAt } from './next-date.ts';

interface OwnTerms extends CohortDates {
  locked: boolean;
  /** Whether an instructor has excused this learner's lateness. */
  excused: boolean;
}

export interface OwnCourse extends Course {
  /** The cohort's name. */
  cohort: string;
  /** By slug, for the set katas. */
  terms: ReadonlyMap<string, OwnTerms>;
}

/** One per open cohort in which the user is a learner. No other cohort asks anything of them. */
export const ownCoursesOf = (memberships: readonly OwnMembership[]): OwnCourse[] =>
  memberships.filter(learnsIn).map((membership) => {
    const course = courseOf(membership);
    const terms = course.katas.map(({ kata, opens, due, locked }) => {
      const dates = { opens: dateAt(opens, 'opens', membership), due: dateAt(due, 'due', membership) };
      return [kata, { ...dates, locked, excused: membership.excused.includes(kata) }] as const;
    });
    return { ...course, cohort: membership.name, terms: new Map(terms) };
  });

function dateAt(wall: string | null, role: DateRole, { name, timeZone }: OwnMembership): DateAt | null {
  if (wall === null) return null;
  const zone = storedZone(timeZone);
  const atMs = momentOf(wall, zone, role);
  return { atMs, wall: wallAt(atMs, zone), zone, cohort: name };
}

/** The courses that set a kata. */
export const setting = (courses: readonly OwnCourse[], kata: string): OwnCourse[] =>
  courses.filter(({ terms }) => terms.has(kata));
