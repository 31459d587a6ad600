/**
 * A platform gives each person one account. A learner who came another way has an unlinked one, and could be anybody on
 * the class list.
 */
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import { courseIssuer } from './identity.ts';

const { sql } = Prisma;

/** The name of a platform that the membership `m` has yet to link. Null if it is linked, or its cohort has none. */
export const platformToLink = sql`(
  select min(platform.name) from "PlatformCourse" course join "Platform" platform on platform.id = "platformId"
  left join "Identity" identity on identity.issuer = ${courseIssuer} and identity."accountId" = m."accountId"
  where course."cohortId" = m."cohortId" having count(identity.subject) = 0)`;

/**
 * The cohort's unlinked learners whom staff have neither matched to the class list nor dismissed. One who has left
 * counts while their grades stay, or they could leave and come back as somebody new.
 */
export const unresolvedIn = (cohortId: string): Prisma.Sql => sql`
  select account.id, account.name from "Membership" m join "Account" account on account.id = "accountId"
  where m."cohortId" = ${cohortId}::uuid and role = 'learner' and not "offPlatform" and "removedAt" is null
    and ("leftAt" is null or "gradesStaySince" is not null) and ${platformToLink} is not null
    and not exists (
      select from "Invitation" entry join "PlatformLearner" learner on learner."invitationId" = entry.id
      where entry."cohortId" = m."cohortId" and entry."accountId" = account.id and "isMatched" and learner."accountId" is null)`;

export const listUnresolved = (
  database: Pick<PrismaClient, '$queryRaw'>,
  cohortId: string,
): Promise<{ id: string }[]> => database.$queryRaw(unresolvedIn(cohortId));
