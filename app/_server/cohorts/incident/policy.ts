/** Who may know a cohort's own incidents. Every query for one starts from a condition here. */
import { Prisma } from '#prisma/generated/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';

type Where = Prisma.OwnIncidentWhereInput;

/** The cohort's managers, who alone see the key at any time, and other people's analyses. */
export const managedBy = ({ id: accountId, operator }: Actor): Where =>
  operator
    ? { cohortId: { not: null } }
    : { cohort: { memberships: { some: { accountId, role: 'instructor', leftAt: null } } } };

/** The members of an open cohort. */
export const offeredTo = ({ id: accountId }: Actor): Where => ({
  cohort: { archivedAt: null, memberships: { some: { accountId, leftAt: null } } },
});

/** The managers, and the cohort's learners until they leave or it is archived. They see the title, link and text. */
export const knownTo = (actor: Actor): Where => ({ OR: [managedBy(actor), offeredTo(actor)] });

/**
 * SQL for whether a cohort may review a text on `incident`. Both arguments name columns. An analysis retells its
 * incident, so one of an own incident reaches none of its writer's other cohorts.
 */
export const reviewableIn = (incident: Prisma.Sql, cohortId: Prisma.Sql): Prisma.Sql => Prisma.sql`(
  ${incident} is null or ${incident} not like 'own-%'
  or exists (select from "OwnIncident" own where own."cohortId" = ${cohortId} and 'own-' || own.id = ${incident}))`;
