/** Reads one page of a gradebook's people, without reading the rest of the class. Checks no policy. */
import type { IdStretch } from '#contract/api/paging.ts';
import { examinedIn } from '#domain/grade/read-enrolments.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { readMembers } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import { listStudents, type Enrolled } from './students.ts';

const { sql, empty } = Prisma;

export async function pageStudents(cohortId: string, stretch: IdStretch): Promise<Enrolled[]> {
  const ids = await listIds(cohortId, stretch);
  const students = await listStudents({ id: cohortId, ...(await readMembers(cohortId, ids)) }, ids);
  return students.toSorted((one, other) => (one.id < other.id ? -1 : 1));
}

/** The ids of the rows that `listStudents` gives. A test compares the two for every kind of person. */
async function listIds(cohortId: string, { after, take }: IdStretch): Promise<string[]> {
  const here = sql`"cohortId" = ${cohortId}::uuid`;
  const learners = sql`select "accountId" as id from "Membership" m where ${here} and role = 'learner'
    and ("leftAt" is null or "gradesStaySince" is not null or exists (${examinedIn(cohortId)} and "accountId" = m."accountId"))`;
  const joined = sql`select "accountId" as id from "Invitation" i where ${here} and "unlistedAt" is null
    and "accountId" is not null and (select role from "Membership"
      where ${here} and "accountId" = i."accountId" and "leftAt" is null) is distinct from 'instructor'`;
  const unjoined = sql`select id from "Invitation" where ${here} and "unlistedAt" is null and "accountId" is null`;
  const firstOf = (people: Prisma.Sql): Prisma.Sql => sql`(
    select distinct id from (${people}) as person
    where (select "removedAt" from "Account" where id = person.id) is null ${after ? sql`and id > ${after}::uuid` : empty}
    order by id limit ${take})`;
  const rows = await database().$queryRaw<{ id: string }[]>`
    ${firstOf(learners)} union ${firstOf(joined)} union ${firstOf(unjoined)} order by id limit ${take}`;
  return rows.map(({ id }) => id);
}
