/** Reads a cohort's gradebook for its managers, in a fixed number of queries: who has a row, and their grades. */
import { idsByDate } from '#content/course/date-order.ts';
import type { IdStretch } from '#contract/api/paging.ts';
import { nameFromAddress } from '#contract/roster/name-from-address.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readFinalGrades } from '#domain/grade/final-grades.ts';
import { examinedIn } from '#domain/work/access/enrolments.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { byName, hasGrades, readMembers, type Members } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectCohortKatas } from '../board/cohort-katas.ts';
import { isGraded, type Gradebook, type GradebookRow, type Student, type Ungraded } from './gradebook.ts';

/** For an archived cohort without final grades. A file of empty cells could pass for them. */
export const archived = refused(
  'This cohort is archived, so its grades are hidden. Restore it to export its gradebook.',
);

/** With a `page`, it reads only those rows, in the order of their ids. */
export async function selectGradebook(
  actor: Actor,
  cohortId: string,
  page?: IdStretch,
): Promise<{ kind: 'found'; cohortName: string; gradebook: Gradebook } | Refused> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return refused(missing.cohort);
  const among = page && (await pageStudentIds(cohortId, page));
  const people = await readMembers(cohortId, among);
  const ids = [...people.members, ...people.former].filter(hasGrades).map(({ id }) => id);
  const [students, graded] = await Promise.all([
    listStudents({ id: cohortId, ...people }, among),
    cohort.archived ? readFinalGrades(asCohort(cohortId), ids) : readGrades(asCohort(cohortId), ids),
  ]);
  if (graded === null) return archived;
  if (page) students.sort((one, other) => (one.id < other.id ? -1 : 1));
  const atMs = 'atMs' in graded ? graded.atMs : now().getTime();
  const rows = students.map((one): GradebookRow => {
    if ('ungraded' in one) return one;
    const learner = graded.learners.get(one.accountId);
    if (learner) return { ...one, left: learner.leftMs !== null, grades: learner.grades };
    // With the earlier consent, sharing ends with archiving, or with leaving between the two reads.
    return cohort.archived ? { ...one, ungraded: 'not shared' } : { ...one, left: true, ungraded: 'left' };
  });
  const { assignments: set, zone } = graded.course;
  const katas = await selectCohortKatas(actor, cohortId, set);
  const assignments = set.map(({ id, kata, title, points }) => ({
    id,
    kata,
    title,
    points,
    kataName: katas.find(kata)?.own?.name,
  }));
  return { kind: 'found', cohortName: cohort.name, gradebook: { assignments, zone, atMs, rows } };
}

/** The gradebook for a page, with its assignments and each row's grades by date. Files and the API must not use it. */
export async function selectGradebookByDate(actor: Actor, cohortId: string): ReturnType<typeof selectGradebook> {
  const found = await selectGradebook(actor, cohortId);
  if (found.kind === 'refused') return found;
  // Final grades keep only each learner's own dates, but an archived course cannot change.
  const byDate = idsByDate(await readCourse(database(), cohortId));
  const assignments = found.gradebook.assignments.toSorted((one, other) => byDate(one.id, other.id));
  const rows = found.gradebook.rows.map((row) =>
    isGraded(row)
      ? { ...row, grades: row.grades.toSorted((one, other) => byDate(one.assignment, other.assignment)) }
      : row,
  );
  return { ...found, gradebook: { ...found.gradebook, assignments, rows } };
}

export type Enrolled = Student & ({ accountId: string } | { ungraded: Ungraded });

/** An account may have used two invitations. The one that the roster still lists comes first, and then the newer. */
const inOrder = [{ unlistedAt: { sort: 'desc', nulls: 'first' } }, { invitedAt: 'desc' }, { id: 'desc' }] as const;

/** A roster of bare addresses has only guessed the names. */
const isGuessed = ({ name, email }: Pick<Student, 'name' | 'email'>): boolean => name === nameFromAddress(email);

/**
 * Everyone with a row, by name: learners, former learners whose grades stay, and the rest of the roster, but no removed
 * account. `among` narrows the roster to some rows' ids, in ascending order. Checks no policy.
 */
export async function listStudents(
  { id: cohortId, members, former }: Members & { id: string },
  among?: string[],
): Promise<Enrolled[]> {
  const roster = { cohortId, OR: [{ accountId: null }, { account: { removedAt: null } }] };
  // The bounds spare PostgreSQL a search of the list for each row of the roster.
  const listed = among && { gte: among[0], lte: among.at(-1), in: among };
  const chosen = listed && { OR: [{ accountId: listed }, { accountId: null, id: listed }] };
  const invitations = await database().invitation.findMany({
    where: { ...roster, AND: chosen },
    select: {
      id: true,
      accountId: true,
      studentId: true,
      username: true,
      section: true,
      name: true,
      email: true,
      unlistedAt: true,
    },
    orderBy: [...inOrder],
  });
  const hasRoster =
    invitations.length > 0 ||
    (among !== undefined && (await database().invitation.count({ where: roster, take: 1 })) > 0);
  const byAccount = Map.groupBy(invitations, ({ accountId }) => accountId);
  const known = [...members, ...former];
  const formerIds = new Set(former.map(({ id }) => id));
  const learners = known
    .filter(({ role, removed }) => role === 'learner' && !removed)
    .map((member): Enrolled => {
      const { id, name, email } = member;
      const invited = byAccount.get(id)?.[0];
      return {
        id,
        studentId: invited?.studentId ?? null,
        username: invited?.username ?? null,
        section: invited?.section ?? null,
        // Guessing is slow, and most learners keep the roster's name.
        name: invited && invited.name !== name && !isGuessed(invited) ? invited.name : name,
        email: invited?.email ?? email,
        offRoster: hasRoster && invited?.unlistedAt !== null,
        invited: invited !== undefined,
        left: formerIds.has(id),
        ...(hasGrades(member) ? { accountId: id } : { ungraded: 'not shared' }),
      };
    });
  const knownIds = new Set<string | null>(known.map(({ id }) => id));
  const absent = [...byAccount]
    .flatMap(([accountId, own]) => (knownIds.has(accountId) ? [] : accountId === null ? own : own[0]!))
    .filter(({ unlistedAt }) => unlistedAt === null)
    .map(({ id, accountId, studentId, username, section, name, email }): Enrolled => ({
      id: accountId ?? id,
      studentId,
      username,
      section,
      name,
      email,
      offRoster: false,
      invited: true,
      left: accountId !== null,
      ungraded: accountId === null ? 'not joined' : 'left',
    }));
  return [...learners, ...absent].toSorted(
    (one, other) => byName.compare(one.name, other.name) || byName.compare(one.email, other.email),
  );
}

/** A member's entry on the roster, or null if they have none. Checks no policy. */
export const selectRosterEntry = (
  cohortId: string,
  accountId: string,
): Promise<Pick<Student, 'studentId' | 'section'> | null> =>
  database().invitation.findFirst({
    where: { cohortId, accountId },
    select: { studentId: true, section: true },
    orderBy: [...inOrder],
  });

const { sql, empty } = Prisma;

/**
 * The ids of one page of the rows that `listStudents` gives, found without reading the rest of the class. A test compares
 * the two for every kind of person.
 */
async function pageStudentIds(cohortId: string, { after, take }: IdStretch): Promise<string[]> {
  const here = sql`"cohortId" = ${cohortId}::uuid`;
  const learners = sql`select "accountId" as id from "Membership" m where ${here} and role = 'learner'
    and ("leftAt" is null or "gradesStaySince" is not null or exists (${examinedIn(asCohort(cohortId))} and "accountId" = m."accountId"))`;
  const joined = sql`select "accountId" as id from "Invitation" i where ${here} and "unlistedAt" is null
    and "accountId" is not null and (select role from "Membership"
      where ${here} and "accountId" = i."accountId" and "leftAt" is null) is distinct from 'instructor'`;
  const unjoined = sql`select id from "Invitation" where ${here} and "unlistedAt" is null and "accountId" is null`;
  const firstPage = (people: Prisma.Sql): Prisma.Sql => sql`(
    select distinct id from (${people}) as person
    where (select "removedAt" from "Account" where id = person.id) is null ${after ? sql`and id > ${after}::uuid` : empty}
    order by id limit ${take})`;
  const rows = await database().$queryRaw<{ id: string }[]>`
    ${firstPage(learners)} union ${firstPage(joined)} union ${firstPage(unjoined)} order by id limit ${take}`;
  return rows.map(({ id }) => id);
}
