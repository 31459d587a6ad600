/** Finds one page of a gradebook's people, without reading the rest of the class. Checks no policy. */
import type { IdStretch } from '#contract/api/paging.ts';
import { examinedIn } from '#domain/grade/read-enrolments.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

const { sql, empty } = Prisma;

/** The ids of the rows that `listStudents` gives. A test compares the two for every kind of person. */
export async function pageStudentIds(cohortId: string, { after, take }: IdStretch): Promise<string[]> {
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
