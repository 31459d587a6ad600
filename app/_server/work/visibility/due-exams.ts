/** Finds the katas that a learner's exam closes until they start it, or until the others have finished it. */
import { now } from '#domain/clock.ts';
import { momentOf } from '#contract/teaching/moment-of.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { assignmentsOn, listOwnCourses, ownCoursesOf } from '#server/cohorts/assignment/own-course.ts';
import { dueMarkOf, examClosing, ownExamsOf } from '#server/cohorts/assignment/own-exams.ts';
import { listOwnMemberships, type OwnMembership } from '#server/cohorts/cohort/own-memberships.ts';
import { satExams, stillOn, type SatExams } from '#server/cohorts/kata/sat-exams.ts';
import type { Hiding } from './policy.ts';

export type ExamDue = Extract<Hiding, { kind: 'exam-due' }>;

/** One for each kata that is closed now. */
function dueHidingsOf(memberships: readonly OwnMembership[]): ExamDue[] {
  const courses = ownCoursesOf(memberships);
  const exams = ownExamsOf(courses, now().getTime());
  const set = courses.flatMap(({ assignments }) => assignments.map(({ kata }) => kata));
  const known = set.filter((kata) => assignmentsOn(courses, kata).length > 0);
  return [...new Set([...publicKatas.all.map(({ slug }) => slug), ...known])].flatMap((kata) => {
    const exam = examClosing(exams, kata);
    return exam ? { kind: 'exam-due', kata, exam: exam.assignment.title } : [];
  });
}

/** Null if there are none. */
export type NearWindows = { opens: string; zone: string }[] | null;

/**
 * The windows in which the learner may have an exam to start, for a statement that a route makes anyway. It only spares
 * everybody else a read of their courses, so it may find too many. Its margins cover any zone.
 * It finds none during a sitting, which another cohort's exam must not hide.
 */
export const nearWindows = (accountId: string | Prisma.Sql): Prisma.Sql => Prisma.sql`(
  select json_agg(json_build_object('opens', w.opens, 'zone', c."timeZone"))
  from "Membership" m join "Cohort" c on c.id = m."cohortId"
    join "Assignment" a on a."cohortId" = c.id and a."examMinutes" is not null,
    lateral (
      select a.opens, a.due as closes, 1 as sitting
      union all select opens, closes, sitting from "ExamWindow"
      where "cohortId" = c.id and kata = a.id and ("accountId" = m."accountId" or section is not null)) as w
  where m."accountId" = ${accountId}::uuid and m.role = 'learner' and m."leftAt" is null
    and ${now()}::timestamptz at time zone 'UTC' between w.opens::timestamp - interval '1 day'
      and w.closes::timestamp + make_interval(days => 1, mins => m."extraMinutes" + a."examMinutes" * m."extraPercent" / 100)
    and not exists (select from "Attempt"
      where "accountId" = m."accountId" and sitting is not null
        and ("endedAt" is null or "examCohortId" = c.id and assignment = a.id and sitting >= w.sitting)))`;

export const hasOpened = (near: NearWindows): boolean =>
  near?.some(({ opens, zone }) => momentOf(opens, storedZone(zone), 'opens') <= now().getTime()) ?? false;

/** Reads nothing unless one of the windows has opened. */
export const listDueHidings = async (accountId: string, near: NearWindows): Promise<ExamDue[]> =>
  hasOpened(near) ? dueHidingsOf(await listOwnMemberships(accountId)) : [];

/** As in contract/exam/due.ts. It too reads nothing unless a window has opened. */
export const readDueMark = async (accountId: string, near: NearWindows): Promise<string> =>
  hasOpened(near) ? (dueMarkOf(await listOwnCourses(accountId), now().getTime()) ?? '') : '';

export interface NearExams {
  windows: NearWindows;
  sat: SatExams;
}

/** `nearWindows`, and the exams that the learner has finished before others. */
export const nearExams = (accountId: string): Prisma.Sql =>
  Prisma.sql`json_build_object('windows', ${nearWindows(accountId)}, 'sat', ${satExams(accountId)})`;

/** At most one per kata. */
export async function listExamHidings(accountId: string, { windows, sat }: NearExams): Promise<ExamDue[]> {
  const due = await listDueHidings(accountId, windows);
  const forOthers = stillOn(sat, now().getTime()).map(({ kata, exam }): ExamDue => ({
    kind: 'exam-due',
    kata,
    exam,
    forOthers: true,
  }));
  return [...new Map([...forOthers, ...due].map((hiding) => [hiding.kata, hiding])).values()];
}
