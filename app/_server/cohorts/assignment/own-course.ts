/** The courses of a learner's cohorts, with their dates as instants. */
import { dueOf, type DatedCourse } from '#content/course/due.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { remembered } from '#content/course/remembered.ts';
import { momentOf, wallAt } from '#domain/cohort/moment-of.ts';
import { datedCourseOf } from '#domain/grade/read-course.ts';
import { enrolmentsOf } from '#domain/grade/read-enrolments.ts';
import { learnsIn, type OwnMembership } from '../cohort/own-memberships.ts';
import type { CohortDates, DateAt } from './next-date.ts';

/** Its due time is the learner's own. */
interface OwnTerms extends CohortDates {
  locked: boolean;
}

export interface OwnCourse extends DatedCourse {
  /** The cohort's name. */
  cohort: string;
  enrolment: Enrolment;
  /** By slug, for the set katas. */
  terms: ReadonlyMap<string, OwnTerms>;
}

/** One per open cohort in which the user is a learner. No other cohort asks anything of them. */
export const ownCoursesOf = (memberships: readonly OwnMembership[]): OwnCourse[] =>
  memberships.filter(learnsIn).map((membership) => ownCourseOf(membership));

/** A page asks several times. */
const ownCourseOf = remembered((membership: OwnMembership): OwnCourse => {
  const course = datedCourseOf(membership);
  const { zone } = course;
  const enrolment = enrolmentsOf(membership.id, zone, [membership])[0]!;
  const dateAt = (atMs: number | null): DateAt | null =>
    atMs === null ? null : dateIn({ zone, cohort: membership.name }, atMs);
  const terms = course.katas.map(({ kata, opens, locked }) => {
    const opensMs = opens === null ? null : momentOf(opens, zone, 'opens');
    return [kata, { opens: dateAt(opensMs), due: dateAt(dueOf(kata, course, enrolment).dueMs), locked }] as const;
  });
  return { ...course, cohort: membership.name, enrolment, terms: new Map(terms) };
});

export const dateIn = ({ zone, cohort }: Pick<OwnCourse, 'zone' | 'cohort'>, atMs: number): DateAt => ({
  atMs,
  wall: wallAt(atMs, zone),
  zone,
  cohort,
});

/** The courses that set a kata. */
export const setting = (courses: readonly OwnCourse[], kata: string): OwnCourse[] =>
  courses.filter(({ terms }) => terms.has(kata));
