/**
 * Reads outages of learners' own choice. Only the learner and their reviewers get one. To anyone else, an operator
 * included, every answer is the same as if it did not exist.
 */
import type { PersonalFields } from '#content/course/own-incident-fields.ts';
import { personalIdOf } from '#content/katas/outage-postmortem/own-incident.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface PersonalIncident extends PersonalFields {
  id: string;
  /** Whether it has an attempt, which fixes its link. */
  started: boolean;
}

/** Only for its learner. `slug` may be any string. */
export async function selectOptionalPersonal({ id: accountId }: Actor, slug: string): Promise<PersonalIncident | null> {
  const id = personalIdOf(slug);
  if (id === null) return null;
  const row = await database().ownIncident.findFirst({ where: { id, accountId } });
  if (row === null) return null;
  const started = (await database().attempt.count({ where: { accountId, incident: slug } })) > 0;
  return { id, title: row.title, url: row.url!, started };
}

/** The ids of the actor's own, oldest first. */
export const listPersonal = ({ id: accountId }: Actor): Promise<{ id: string }[]> =>
  database().ownIncident.findMany({ where: { accountId }, select: { id: true }, orderBy: { id: 'asc' } });

/**
 * Whether the actor instructs an open cohort that reads work on the incident `own`: an analysis that belongs to the
 * cohort (`isOfCohort`), or a member's shared attempt.
 */
const reviewedBy = (actor: Actor): Prisma.Sql => Prisma.sql`exists (
  select from "Membership" l join "Cohort" c on c.id = l."cohortId" and c."closedAt" is null
  join "Membership" i on i."cohortId" = c.id and i."accountId" = ${actor.id}::uuid
    and i.role = 'instructor' and i."leftAt" is null
  join "Attempt" a on a."accountId" = l."accountId" and a.incident = 'personal-' || own.id
  left join "Writing" w on w."attemptId" = a.id
  where l."accountId" = own."accountId" and l.role = 'learner' and case
    when l."leftAt" is null then l."sharesSince" is not null or w.id is not null
    else l."joinedAt" <= w."createdAt" and w."createdAt" < l."leftAt" end)`;

export const listReviewedTitles = (actor: Actor): Promise<{ id: string; title: string }[]> =>
  database().$queryRaw`select id, title from "OwnIncident" own where ${reviewedBy(actor)}`;

/** For its learner and their reviewers. `slug` may be any string. */
export async function selectOptionalPersonalLink(actor: Actor, slug: string): Promise<string | null> {
  const [row] = await database().$queryRaw<{ url: string }[]>`
    select url from "OwnIncident" own
    where id = ${personalIdOf(slug)}::uuid and ("accountId" = ${actor.id}::uuid or ${reviewedBy(actor)})`;
  return row?.url ?? null;
}
