/** A person's cohorts with their courses and exams, and which of those exams' katas they may know. */
import { findAssignment, type Assignment, type Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { askedExam, examOf, knowsKata, type OwnExam } from '#content/course/exam.ts';
import { remembered } from '#content/course/remembered.ts';
import type { Notice } from '#contract/teaching/announcements.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { now } from '#domain/clock.ts';
import { platformToLink } from '#domain/platform/unlinked.ts';
import { courseColumns, courseOfRow, type CourseRow } from '#domain/course/read-course.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Prisma, type CohortRole } from '#prisma/generated/client.ts';
import { enrolmentColumns, parseEnrolments, type EnrolmentRow } from './enrolments.ts';
import type { Viewer } from './reader.ts';

export interface StoredNotice {
  notice: string | null;
  noticeAt: Date | null;
}

export const currentNotice = ({ notice, noticeAt }: StoredNotice): Notice | null =>
  notice === null || noticeAt === null ? null : { text: notice, at: noticeAt.getTime() };

export interface OwnMembership extends CourseRow, EnrolmentRow, StoredNotice {
  /** The cohort's id. */
  id: string;
  name: string;
  archived: boolean;
  role: CohortRole;
  /** Whether its learners need a pass for solutions and levels. */
  closedUntilPass: boolean;
  /** Whether the user has answered today's request for consent. */
  answeredSharing: boolean;
  shares: boolean;
  extraById: string | null;
  /** The name of the cohort's platform, if this account has yet to be linked to it. */
  platformToLink: string | null;
  hasPlatform: boolean;
}

/** In the order of the cohorts' names, and without those that the viewer has left. */
export const listMemberships = (viewer: Viewer): Promise<readonly OwnMembership[]> =>
  viewer.remember(
    'memberships',
    () => viewer.select<OwnMembership[]>`
      select c.id, c.name, c."closedAt" is not null as archived, m.role::text, c."closedUntilPass",
        (m."gradesStaySince" is not null or m."gradesDeclinedAt" is not null) as "answeredSharing",
        m."sharesSince" is not null as shares,
        case when not m."offPlatform" then ${platformToLink} end as "platformToLink", exists (select from "PlatformCourse" where "cohortId" = c.id) as "hasPlatform",
        m."extraById", c.notice, c."noticeAt", ${courseColumns}, ${enrolmentColumns(viewer)}
      from "Membership" m join "Cohort" c on c.id = m."cohortId"
      where m."accountId" = ${viewer.id}::uuid and m."leftAt" is null
      order by c.name, c.id`,
  );

export type BriefMembership = Pick<OwnMembership, 'id' | 'role' | 'archived'>;

export const learnsIn = ({ role, archived }: BriefMembership): boolean => role === 'learner' && !archived;

export interface OwnCourse extends Course {
  /** The cohort's name. */
  cohort: string;
  enrolment: Enrolment;
}

/** One per open cohort in which the user is a learner. No other cohort asks anything of them. */
export const ownCourses = (memberships: readonly OwnMembership[], nowMs = now().getTime()): OwnCourse[] =>
  memberships.filter(learnsIn).map((membership) => withAskedKatas(ownCourse(membership), nowMs));

/** Each exam has the kata that it asks of this learner, so that none of their pages needs to know of the usual one. */
function withAskedKatas(course: OwnCourse, nowMs: number): OwnCourse {
  const assignments = course.assignments.map((one) => (one.supervised ? askedExam(one, course.enrolment, nowMs) : one));
  return assignments.every((one, index) => one === course.assignments[index]) ? course : { ...course, assignments };
}

/** A page asks several times. */
const ownCourse = remembered((membership: OwnMembership): OwnCourse => {
  const course = courseOfRow(membership);
  return {
    ...course,
    cohort: membership.name,
    enrolment: parseEnrolments(membership.id, course.zone, [membership])[0]!,
  };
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

export const earliest = (dates: readonly (DateAt | null)[]): DateAt | null =>
  dates.filter((one) => one !== null).toSorted((one, other) => one.atMs - other.atMs)[0] ?? null;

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

/** The slugs of the katas that the learner knows their courses to set. One that they sat stays, although a resit asks another. */
export const knownKatas = (courses: readonly OwnCourse[]): string[] =>
  courses.flatMap((course) =>
    [
      ...course.assignments.filter((assignment) => isKnown({ course, assignment })),
      ...course.enrolment.sittings.filter(({ assignment }) => findAssignment(course, assignment)?.supervised),
    ].map(({ kata }) => kata),
  );

/** An assignment's title. Null if its kata's title says as much, because it is the same and the kata is set once. */
export function assignmentLabel({ course, assignment }: OwnAssignment): string | null {
  const { kata, definition, title } = assignment;
  const known = assignmentsOn([course], kata);
  return known.length === 1 && known[0]!.assignment === assignment && title === definition.title ? null : title;
}

export interface CourseExam extends OwnExam {
  course: OwnCourse;
}

/** The one that closes first comes first. */
export const ownExams = (courses: readonly OwnCourse[], nowMs: number): CourseExam[] =>
  courses
    .flatMap((course) =>
      course.assignments
        .filter(({ supervised }) => supervised)
        .map((assignment) => ({ ...examOf(assignment, course.enrolment, nowMs), course })),
    )
    .toSorted(
      (one, other) => one.closesMs - other.closesMs || one.assignment.title.localeCompare(other.assignment.title),
    );

/** Whether the learner has yet to start it, and cannot, because its kata is withdrawn. */
export const isCalledOff = ({ assignment, state }: OwnExam): boolean =>
  assignment.definition.own?.withdrawn === true && (state.kind === 'upcoming' || state.kind === 'due');

export const isStartable = (exam: OwnExam): boolean => exam.state.kind === 'due' && !isCalledOff(exam);

const baseKata = (kata: string): string => publicKatas.find(kata)?.variantOf ?? kata;

const isWritten = (kata: string): boolean => publicKatas.find(kata)?.languages.length === 0;

/** The exams that close a kata while they are due. Closing every code kata alike gives none of them away. */
export const examsOver = (exams: readonly CourseExam[], kata: string): CourseExam[] =>
  exams
    .filter((exam) => !isCalledOff(exam))
    .filter(({ assignment }) => (assignment.earlier ? baseKata(assignment.kata) === baseKata(kata) : !isWritten(kata)));

/**
 * The exam that the learner has yet to start, and that meanwhile closes this kata's practice, solutions, levels and
 * earlier work. No other cohort can open them.
 */
export const examClosing = (exams: readonly CourseExam[], kata: string): CourseExam | null =>
  examsOver(exams, kata).find(({ state }) => state.kind === 'due') ?? null;

/** As in contract/exam/due.ts. Null for someone who learns in no cohort, and whose pages need not ask. */
export function dueMark(courses: readonly OwnCourse[], nowMs: number): string | null {
  if (courses.length === 0) return null;
  return ownExams(courses, nowMs)
    .filter(isStartable)
    .map(({ assignment, minutes, closesMs }) => `${assignment.title} ${minutes} ${closesMs}`)
    .join();
}

/** When a page must ask the server again. Both are ms since 1970, by the server's clock. */
export interface Turn {
  atMs: number;
  /** When the server read the page's data. */
  readMs: number;
}

/** When the next of these windows opens or closes, or one of the `others` comes. Null if none will. */
export function nextTurn(exams: readonly OwnExam[], readMs: number, others: readonly number[] = []): Turn | null {
  const moments = exams.flatMap(({ state, opensMs, closesMs }) =>
    state.kind === 'upcoming' ? opensMs : state.kind === 'due' ? closesMs : [],
  );
  moments.push(...others);
  return moments.length === 0 ? null : { atMs: Math.min(...moments), readMs };
}

/** A query for the open cohorts in which this account learns. It need not share its work to hear from them. */
export const ownCohorts = (accountId: string | Prisma.Sql): Prisma.Sql => Prisma.sql`
  select c.* from "Membership" m join "Cohort" c on c.id = m."cohortId"
  where m."accountId" = ${accountId}::uuid and m.role = 'learner' and m."leftAt" is null and c."closedAt" is null`;

/**
 * Whether `ownCohorts` could find any. A hot route adds this look into one index to the statement that it makes anyway,
 * and asks no more about a learner who is in no cohort.
 */
export const hasJoined = (accountId: Prisma.Sql): Prisma.Sql => Prisma.sql`exists (
  select from "Membership" where "accountId" = ${accountId} and role = 'learner' and "leftAt" is null)`;
