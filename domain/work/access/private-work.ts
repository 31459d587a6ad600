/**
 * Narrows sharing for cohorts' own katas and for incidents outside the catalogue. Work on one tells what it asks or
 * retells it, so the learner's other cohorts learn only that the work exists, and its state.
 */
import { isPersonalIncident, ownIdOf } from '#content/katas/outage-postmortem/own-incident.ts';
import { ownPrefix } from '#contract/folder/own-slug.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { CohortReader, Person, Viewer } from './reader.ts';
import { seesAllWork } from './sharing.ts';

/** Whether `kata` is one of ours or the cohort's. A viewer must be staff there, as `isStaff` in domain/kata/policy.ts has it. */
export function isKataKnownTo(reader: Viewer | CohortReader, kata: Prisma.Sql): Prisma.Sql {
  const isKnown =
    reader.kind === 'cohort'
      ? Prisma.sql`k."cohortId" = ${reader.id}::uuid`
      : Prisma.sql`coalesce((select role = 'instructor' from "Membership"
        where "cohortId" = k."cohortId" and "accountId" = ${reader.id}::uuid and "leftAt" is null), ${reader.operator}::boolean)`;
  return Prisma.sql`(not starts_with(${kata}, ${ownPrefix}) or ${kata} in (select slug from "OwnKata" k where ${isKnown}))`;
}

/** Whether its incident lets the viewer read another person's work that is shared with them. */
export async function knowsIncident(
  viewer: Viewer,
  { accountId, incident }: { accountId: string; incident: string | null },
): Promise<boolean> {
  // Only reviewers read work on a personal incident, and an operator reviews only the cohorts that they instruct.
  if (isPersonalIncident(incident)) return !viewer.operator || seesAllWork({ ...viewer, operator: false }, accountId);
  return ownIdOf(incident) === null || managesIncident(viewer, incident);
}

/** Whether `slug` names an own incident of a cohort that the viewer manages. */
export async function managesIncident(viewer: Viewer, slug: string | null): Promise<boolean> {
  const id = ownIdOf(slug);
  return id !== null && (await viewer.database.ownIncident.count({ where: { id, ...incidentsManagedBy(viewer) } })) > 0;
}

type Where = Prisma.OwnIncidentWhereInput;

/** The cohort's managers, who alone see the key at any time, and other people's analyses. */
export const incidentsManagedBy = ({ id: accountId, operator }: Person): Where =>
  operator
    ? { cohortId: { not: null } }
    : { cohort: { memberships: { some: { accountId, role: 'instructor', leftAt: null } } } };

/** The members of an open cohort. */
export const incidentsOfferedTo = ({ id: accountId }: Person): Where => ({
  cohort: { archivedAt: null, memberships: { some: { accountId, leftAt: null } } },
});

/** The managers, and the cohort's learners until they leave or it is archived. They see the title, link and text. */
export const incidentsKnownTo = (person: Person): Where => ({
  OR: [incidentsManagedBy(person), incidentsOfferedTo(person)],
});
