/** The courses of a learner's cohorts. */
import type { Assignment, Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { knowsKata } from '#content/course/exam.ts';
import { remembered } from '#content/course/remembered.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { now } from '#domain/clock.ts';
import { courseOfRow } from '#domain/grade/read-course.ts';
import { enrolmentsOf } from '#domain/grade/read-enrolments.ts';
import { learnsIn, listOwnMemberships, type OwnMembership } from '../cohort/own-memberships.ts';

export interface OwnCourse extends Course {
  /** The cohort's name. */
  cohort: string;
  enrolment: Enrolment;
}

/** One per open cohort in which the user is a learner. No other cohort asks anything of them. */
export const ownCoursesOf = (memberships: readonly OwnMembership[]): OwnCourse[] =>
  memberships.filter(learnsIn).map((membership) => ownCourseOf(membership));

/** Costs no query on a page that has read the learner's memberships. */
export const listOwnCourses = (accountId: string): Promise<OwnCourse[]> =>
  listOwnMemberships(accountId).then(ownCoursesOf);

/** A page asks several times. */
const ownCourseOf = remembered((membership: OwnMembership): OwnCourse => {
  const course = courseOfRow(membership);
  return { ...course, cohort: membership.name, enrolment: enrolmentsOf(membership.id, course.zone, [membership])[0]! };
});

/** A date, both as an instant and as the cohort's wall-clock time. */
export interface DateAt {
  /** ms since 1970. */
  atMs: number;
  /** The time in the cohort's zone. */
  wall: string;
  zone: string;
  /** The cohort's name. */
  cohort: string;
}

export const dateIn = ({ zone, cohort }: Pick<OwnCourse, 'zone' | 'cohort'>, atMs: number): DateAt => ({
  atMs,
  wall: wallAt(atMs, zone),
  zone,
  cohort,
});

export interface OwnAssignment {
  course: OwnCourse;
  assignment: Assignment;
}

/** Whether the learner may know the assignment's kata by now. */
export const isKnown = ({ course, assignment }: OwnAssignment): boolean =>
  knowsKata(assignment, course, course.enrolment, now().getTime());

/** The kata's assignments that the learner knows of. Every lookup by kata must use this, or it could reveal an exam. */
export const assignmentsOn = (courses: readonly OwnCourse[], kata: string): OwnAssignment[] =>
  courses.flatMap((course) =>
    course.assignments
      .filter((assignment) => assignment.kata === kata && isKnown({ course, assignment }))
      .map((assignment) => ({ course, assignment })),
  );

/** An assignment's title. Null if its kata's title says as much, because it is the same and the kata is set once. */
export function labelOf({ course, assignment }: OwnAssignment): string | null {
  const { kata, definition, title } = assignment;
  const known = assignmentsOn([course], kata);
  return known.length === 1 && known[0]!.assignment === assignment && title === definition.title ? null : title;
}
