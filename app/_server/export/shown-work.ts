/** Narrows an export to the work that a cohort sees. cohort/kept-work.ts has the same rule for pages. */
import { readCourse } from '#domain/grade/read-course.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Member } from '../cohort/queries.ts';
import { database } from '../database.ts';

/**
 * Joins the attempts `a` to `shown`, whose `since` and `until` bound the work. A member's are infinite. A former learner
 * has `hasLeft`, and only attempts at set katas.
 */
export async function joinShown(learners: readonly Member[], cohortId: string): Promise<Prisma.Sql> {
  const { katas } = await readCourse(database(), cohortId);
  return Prisma.sql`join (
    select "accountId", "leftAt" is not null as "hasLeft", coalesce("leftAt", 'infinity') as until,
      case when "leftAt" is null then '-infinity' else "joinedAt" end as since
    from "Membership"
    where "cohortId" = ${cohortId}::uuid and "accountId" = any(${learners.map(({ id }) => id)}::uuid[])
      and ("leftAt" is null or "gradesStaySince" is not null)
  ) as shown on shown."accountId" = a."accountId"
    and (not "hasLeft" or a.kata = any(${katas.map(({ kata }) => kata)}::text[]))`;
}
