/**
 * Reads outages of learners' own choice. Only the learner and their reviewers get one. To anyone else, an operator
 * included, every answer is the same as if it did not exist.
 */
import type { PersonalFields } from '#content/course/own-incident-fields.ts';
import { personalIdOf } from '#content/katas/outage-postmortem/own-incident.ts';
import { reviewsPersonalIncident } from '#domain/work/access/reviewers.ts';
import { listStartedIncidents } from '#domain/work/writing/incidents.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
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
  const started = (await listStartedIncidents(asViewer({ id: accountId }))).includes(slug);
  return { id, title: row.title, url: row.url!, started };
}

/** The ids of the actor's own, oldest first. */
export const listPersonal = ({ id: accountId }: Actor): Promise<{ id: string }[]> =>
  database().ownIncident.findMany({ where: { accountId }, select: { id: true }, orderBy: { id: 'asc' } });

export const listReviewedTitles = (actor: Actor): Promise<{ id: string; title: string }[]> =>
  database().$queryRaw`select id, title from "OwnIncident" personal where ${reviewsPersonalIncident(asViewer(actor))}`;

/** For its learner and their reviewers. `slug` may be any string. */
export async function selectOptionalPersonalLink(actor: Actor, slug: string): Promise<string | null> {
  const [row] = await database().$queryRaw<{ url: string }[]>`
    select url from "OwnIncident" personal
    where id = ${personalIdOf(slug)}::uuid and ("accountId" = ${actor.id}::uuid or ${reviewsPersonalIncident(asViewer(actor))})`;
  return row?.url ?? null;
}
