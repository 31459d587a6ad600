/** Keeps a cohort's roster in line with the people on its class lists. */
import { Prisma } from '#prisma/generated/client.ts';
import { courseIssuer } from '../identity.ts';

const { sql, empty } = Prisma;

type Writer = Pick<Prisma.TransactionClient, '$executeRaw'>;

/** Gives each listed person's row to the member whom the platform's id finds. `subject` narrows that to one person. */
export async function placeLearners(database: Writer, cohortId: string, subject?: string): Promise<void> {
  const linked = sql`
    select learner.id, learner."invitationId", m."accountId", m."joinedAt" from "PlatformCourse" course
    join "PlatformLearner" learner on learner."courseId" = course.id
    join "Identity" identity on identity.issuer = ${courseIssuer} and identity.subject = learner.subject
    join "Membership" m on (m."cohortId", m."accountId") = (course."cohortId", identity."accountId")
    where course."cohortId" = ${cohortId}::uuid and role = 'learner'
      ${subject === undefined ? empty : sql`and learner.subject = ${subject}`}`;
  await database.$executeRaw`
    update "PlatformLearner" learner set "accountId" = linked."accountId" from (${linked}) as linked
    where learner.id = linked.id and learner."accountId" is null`;
  // A matched account may turn out to be somebody else's.
  await database.$executeRaw`
    update "Invitation" entry set "accountId" = null, "joinedAt" = null, "isMatched" = false
    from "PlatformLearner" learner join "PlatformCourse" course on course.id = learner."courseId"
    join "Identity" identity on identity.issuer = ${courseIssuer} and identity.subject <> learner.subject
    where entry."cohortId" = ${cohortId}::uuid and learner."invitationId" = entry.id
      and identity."accountId" = entry."accountId"`;
  await database.$executeRaw`
    update "Invitation" entry set "accountId" = linked."accountId", "joinedAt" = linked."joinedAt"
    from (${linked}) as linked
    where entry.id = linked."invitationId" and entry."accountId" is null and not exists (
      select from "Invitation" own where own."cohortId" = entry."cohortId" and own."accountId" = linked."accountId")`;
}

/** The platform, and no file, says whether somebody on its list is still in the class. They may be in several courses. */
export async function markDropped(database: Writer, cohortId: string): Promise<void> {
  await database.$executeRaw`
    update "Invitation" entry set "unlistedAt" = listed."droppedAt" from (
      select "invitationId", case when bool_and("droppedAt" is not null) then max("droppedAt") end as "droppedAt"
      from "PlatformLearner" join "PlatformCourse" course on course.id = "courseId"
      where "cohortId" = ${cohortId}::uuid group by 1) as listed
    where entry.id = listed."invitationId" and entry."unlistedAt" is distinct from listed."droppedAt"`;
}
