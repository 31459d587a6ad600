/**
 * Narrows sharing for cohorts' own katas and for incidents outside the catalogue. Work on one tells what it asks or
 * retells it, so the learner's other cohorts learn only that the work exists, and its state.
 */
import { isPersonalIncident, ownIdOf } from '#content/katas/outage-postmortem/own-incident.ts';
import { isOwnKata, ownPrefix } from '#contract/folder/own-slug.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Person, Viewer } from './reader.ts';
import { seesAllWork } from './sharing.ts';

/** Whether `kata` is one of ours, or the person is staff in its cohort, as `isStaff` in domain/kata/policy.ts has it. */
export const isKataKnownTo = ({ id, operator }: Person, kata: Prisma.Sql): Prisma.Sql => Prisma.sql`(
  not starts_with(${kata}, ${ownPrefix}) or ${kata} in (
    select slug from "OwnKata" k
    left join "Membership" own on own."cohortId" = k."cohortId" and own."accountId" = ${id}::uuid and own."leftAt" is null
    where coalesce(own.role = 'instructor', ${operator}::boolean)))`;

/** Whether its kata and its incident let the viewer read another person's work that is shared with them. */
export async function knowsSubject(
  viewer: Viewer,
  { accountId, kata, incident = null }: { accountId: string; kata: string; incident?: string | null },
): Promise<boolean> {
  if (isOwnKata(kata)) {
    const [{ isKnown }] = await viewer.select<[{ isKnown: boolean }]>`
      select ${isKataKnownTo(viewer, Prisma.sql`${kata}::text`)} as "isKnown"`;
    return isKnown;
  }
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
