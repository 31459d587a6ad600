/** Who hears from instructors, as parts of statements. A learner need not share their work to hear from them. */
import { Prisma } from '#prisma/generated/client.ts';

/** A query for the open cohorts in which this account learns. */
export const ownCohorts = (accountId: string | Prisma.Sql): Prisma.Sql => Prisma.sql`
  select c.* from "Membership" m join "Cohort" c on c.id = m."cohortId"
  where m."accountId" = ${accountId}::uuid and m.role = 'learner' and m."leftAt" is null and c."closedAt" is null`;

/**
 * Whether `ownCohorts` could find any. A hot route adds this look into one index to the statement that it makes anyway,
 * and asks no more about a learner who is in no cohort.
 */
export const hasJoined = (accountId: Prisma.Sql): Prisma.Sql => Prisma.sql`exists (
  select from "Membership" where "accountId" = ${accountId} and role = 'learner' and "leftAt" is null)`;
