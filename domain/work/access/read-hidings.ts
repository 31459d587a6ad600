/** Reads a viewer's hidings: their open attempts from memory, and the exams that are due, running or not yet released. */
import { momentOf } from '#contract/teaching/moment-of.ts';
import { now } from '#domain/clock.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { withholdsWork } from '#domain/kata/policy.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { closedAmong, triedKatas, type TriedKatas } from './closed-katas.ts';
import { maySeeOldWork, unhidden, type Hiding } from './hiding.ts';
import {
  dueMark,
  examClosing,
  knownKatas,
  listMemberships,
  ownCourses,
  ownExams,
  type OwnMembership,
} from './own-courses.ts';
import type { Viewer } from './reader.ts';

/**
 * At most one per kata. An attempt counts as open until its row says otherwise, so nothing has been revealed if time is
 * granted at the last moment. It costs no statement if the caller's `row` has a `hidingColumn`.
 */
export const listHidings = (viewer: Viewer, row?: HidingRow): Promise<Hiding[]> =>
  viewer.remember('hidings', async () => {
    const { attempts, windows, tried } = (row ?? (await viewer.select<[HidingRow]>`select ${hidingColumn(viewer)}`)[0])
      .hiding;
    const open: Hiding[] = (attempts ?? []).map((one) => ({ ...one, since: new Date(one.since) }));
    // A sitting hides more than all the others together, so it replaces them.
    const sitting = open.find(({ kind }) => kind === 'sitting');
    if (sitting) return [sitting];
    const closed = closedAmong(tried).flatMap(({ kata, exam, awaits }): ExamDue[] =>
      withholdsWork(awaits) ? [{ kind: 'exam-due', kata, exam, awaits }] : [],
    );
    const due = new Map([...closed, ...(await listDueHidings(viewer, windows))].map((one) => [one.kata, one]));
    return [...due.values(), ...open.filter(({ kata }) => !due.has(kata))];
  });

/** The exam that closes this kata until the viewer has sat it, or until it is released. */
export const selectDueExam = async (viewer: Viewer, kata: string): Promise<ExamDue | undefined> =>
  (await listHidings(viewer)).filter((hiding) => hiding.kind === 'exam-due').find((hiding) => hiding.kata === kata);

interface StoredAttempt {
  kind: 'from-memory' | 'sitting' | 'trial';
  kata: string;
  attempt: string;
  since: string;
  fromMemory: boolean;
}

export interface HidingRow {
  hiding: { attempts: StoredAttempt[] | null; windows: NearWindows; tried: TriedKatas };
}

/** Selects a `HidingRow`, within a statement that a hot route makes anyway. */
export const hidingColumn = ({ id }: Viewer): Prisma.Sql => Prisma.sql`json_build_object(
  'windows', ${nearWindows(id)}, 'tried', ${triedKatas(id)},
  'attempts', (
    select json_agg(json_build_object('kata', kata, 'attempt', id, 'since', "startedAt", 'fromMemory', mode = 'from-memory',
      'kind', case when sitting is not null then 'sitting' when "examCohortId" is not null then 'trial' else 'from-memory' end))
    from "Attempt" where "accountId" = ${id}::uuid and "endedAt" is null
      and (mode = 'from-memory' or "examCohortId" is not null))) as hiding`;

/**
 * Lists the submissions that no hiding closes, in one statement unless a hiding closes one of those that it found.
 * `read` must apply `condition` to its `"Submission"`, and select `column`.
 */
export async function readUnhidden<Row extends { kata: string; attempt: string }>(
  viewer: Viewer,
  read: (condition: Prisma.Sql, column: Prisma.Sql) => Promise<(Row & Partial<HidingRow>)[]>,
): Promise<Row[]> {
  let rows = await read(Prisma.sql`true`, hidingColumn(viewer));
  const hidings = rows[0] ? await listHidings(viewer, rows[0] as HidingRow) : [];
  if (rows.some(({ kata, attempt }) => maySeeOldWork(hidings, { kata, attempt }).kind === 'denied'))
    rows = await read(unhidden(hidings, Prisma.sql`kata`, Prisma.sql`"attemptId"`), Prisma.sql`null as hiding`);
  for (const row of rows) delete row.hiding;
  return rows;
}

/** Whether this account works from memory or sits an exam, at any kata. A note on one kata may give away another. */
export const isUnaided = (accountId: string | Prisma.Sql): Prisma.Sql => Prisma.sql`exists (
  select from "Attempt"
  where "accountId" = ${accountId}::uuid and (mode = 'from-memory' or sitting is not null) and "endedAt" is null)`;

/** Whether this account sits another cohort's exam, which hides this cohort's notices. */
export const sitsElsewhere = (accountId: Prisma.Sql, cohortId: Prisma.Sql): Prisma.Sql => Prisma.sql`exists (
  select from "Attempt"
  where "accountId" = ${accountId} and sitting is not null and "endedAt" is null and "examCohortId" <> ${cohortId})`;

/** On a `"Submission"`. A running clock keeps the kata's earlier work off the workbench, although History may show it. */
export const isBeforeClock = Prisma.sql`exists (
  select from "Attempt" as running where running."accountId" = "Submission"."accountId" and running.kata = "Submission".kata
    and running."endedAt" is null and running.mode <> 'practice' and running.id <> "attemptId")`;

export type ExamDue = Extract<Hiding, { kind: 'exam-due' }>;

/** One for each kata that is closed now. */
function dueHidings(memberships: readonly OwnMembership[]): ExamDue[] {
  const courses = ownCourses(memberships);
  const exams = ownExams(courses, now().getTime());
  return [...new Set([...publicKatas.all.map(({ slug }) => slug), ...knownKatas(courses)])].flatMap((kata) => {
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
export const listDueHidings = async (viewer: Viewer, near: NearWindows): Promise<ExamDue[]> =>
  hasOpened(near) ? dueHidings(await listMemberships(viewer)) : [];

/** As in contract/exam/due.ts. It too reads nothing unless a window has opened. */
export const readDueMark = async (viewer: Viewer, near: NearWindows): Promise<string> =>
  hasOpened(near) ? (dueMark(ownCourses(await listMemberships(viewer)), now().getTime()) ?? '') : '';
