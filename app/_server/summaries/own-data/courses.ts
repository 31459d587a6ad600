/** What cohorts' courses hold about an account. An assignment that keeps its kata secret appears by its title alone. */
import { findAssignment } from '#content/course/course.ts';
import { shownTitle } from '#content/course/exam.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { now } from '#domain/clock.ts';
import { closingHidings } from '#domain/work/access/hiding.ts';
import { isKnown, listMemberships, ownCourses } from '#domain/work/access/own-courses.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { listOwnSittings } from '#domain/work/summary/own-data.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { selectKatas } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';

interface Named {
  /** Null while it is secret. */
  kata: string | null;
  title: string;
}

/** Names the assignments of the account's cohorts. A removed exam stays secret too, because it may be restored. */
async function selectNaming(viewer: Viewer): Promise<(cohortId: string, id: string) => Named> {
  const [rows, sittings, katas, courses] = await Promise.all([
    database().assignment.findMany({ where: { cohort: { memberships: { some: { accountId: viewer.id } } } } }),
    listOwnSittings(viewer),
    selectKatas({ id: viewer.id, operator: false }),
    listMemberships(viewer).then(ownCourses),
  ]);
  return (cohortId, id) => {
    const row = rows.find((one) => one.cohortId === cohortId && one.id === id);
    const kata = row?.kata ?? id;
    const course = courses.find(({ enrolment }) => enrolment.cohortId === cohortId);
    const assignment = course && findAssignment(course, id);
    if (course && assignment && !isKnown({ course, assignment }))
      return { kata: null, title: shownTitle(assignment, course, course.enrolment, now().getTime()) };
    if (isOwnKata(kata) && !katas.find(kata))
      return { kata: null, title: (row?.examMinutes && row.title) || 'An assignment' };
    if (!row?.title) return { kata, title: katas.titleOf(kata) };
    const hasSat = sittings.some((one) => one.examCohortId === cohortId && one.assignment === id);
    return { kata: row.examMinutes === null || row.examNamed || hasSat ? kata : null, title: row.title };
  };
}

const about = { cohortId: true, assignment: true } as const;

/** Replaces each row's assignment, whose id names the kata. */
async function named(viewer: Viewer, rows: readonly { cohortId: string; assignment: string }[]): Promise<object[]> {
  const nameOf = await selectNaming(viewer);
  return rows.map(({ cohortId, assignment, ...row }) => ({ ...row, ...nameOf(cohortId, assignment) }));
}

const cohort = { select: { name: true, timeZone: true } } as const;

/** A reason may describe the work, so those on hidden katas are withheld with it. */
export async function adjustments(viewer: Viewer): Promise<object[]> {
  const rows = await database().adjustment.findMany({
    where: { accountId: viewer.id },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
    select: { cohort, ...about, points: true, outOf: true, due: true, reason: true, createdAt: true },
  });
  const closed = closingHidings(await listHidings(viewer));
  const isClosed = (assignment: string): boolean => closed.some(({ kata }) => assignment.startsWith(kata));
  return named(
    viewer,
    rows.map((row) => ({ ...row, reason: isClosed(row.assignment) ? null : row.reason })),
  );
}

export const excusedLateness = async (viewer: Viewer): Promise<object[]> =>
  named(
    viewer,
    await database().excuse.findMany({
      where: { accountId: viewer.id },
      select: { cohort: { select: { name: true } }, ...about, excusedAt: true },
    }),
  );

/** The rows that fit the released list of exams' windows. */
const spans = { opens: { not: null }, due: null, closes: { not: null } };

export const examWindows = async (viewer: Viewer): Promise<object[]> =>
  named(
    viewer,
    await database().otherWindow.findMany({
      where: { accountId: viewer.id, ...spans },
      orderBy: [{ opens: 'asc' }, { id: 'asc' }],
      select: { cohort, ...about, opens: true, closes: true, sitting: true },
    }),
  );

export const homeworkDates = async (viewer: Viewer): Promise<object[]> =>
  named(
    viewer,
    await database().otherWindow.findMany({
      where: { accountId: viewer.id, NOT: spans },
      orderBy: { id: 'asc' },
      select: { cohort, ...about, opens: true, due: true, closes: true },
    }),
  );

export async function cohorts(viewer: Viewer): Promise<object[]> {
  const nameOf = await selectNaming(viewer);
  const rows = await database().membership.findMany({
    where: { accountId: viewer.id },
    select: {
      cohortId: true,
      cohort: { select: { name: true } },
      role: true,
      joinedAt: true,
      leftAt: true,
      sharesSince: true,
      gradesStaySince: true,
      finalGrades: true,
      extraPercent: true,
      extraMinutes: true,
    },
  });
  return rows.map(({ cohortId, ...row }) => ({
    ...row,
    finalGrades: row.finalGrades && withoutSecrets(row.finalGrades, (id) => nameOf(cohortId, id)),
  }));
}

/** A grade's place in the list and its number of stages would also give the kata away. */
function withoutSecrets(stored: Prisma.JsonValue, nameOf: (id: string) => Named): object {
  const final = stored as { grades: { assignment?: string; kata: string; title: string }[] };
  const isSecret = ({ assignment, kata }: (typeof final.grades)[number]) => nameOf(assignment ?? kata).kata === null;
  const secret = final.grades
    .filter(isSecret)
    .map((grade) => ({ ...grade, assignment: null, kata: null, shares: null }))
    .toSorted((one, other) => one.title.localeCompare(other.title));
  return { ...final, grades: [...final.grades.filter((grade) => !isSecret(grade)), ...secret] };
}
