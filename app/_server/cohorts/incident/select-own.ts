/** Reads instructors' own incidents. To an outsider, every answer is the same as if the incident did not exist. */
import { hash } from 'node:crypto';
import { claimKeySchema, type OwnIncidentFields } from '#content/course/own-incident-fields.ts';
import { claimKeyFor } from '#content/katas/outage-postmortem/claims.ts';
import { ownIdOf, ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import type { Rubric } from '#content/prose/rubric.ts';
import { incidentsKnownTo, incidentsManagedBy } from '#domain/work/access/private-work.ts';
import type { OwnIncident } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** What the cohort's learners read. */
export type OwnReport = Pick<OwnIncident, 'title' | 'url' | 'text' | 'withdrawnAt'>;

/** `slug` may be any string. */
export async function selectOptionalOwnReport(actor: Actor, slug: string): Promise<OwnReport | null> {
  const id = ownIdOf(slug);
  if (id === null) return null;
  return database().ownIncident.findFirst({
    where: { id, ...incidentsKnownTo(actor) },
    select: { title: true, url: true, text: true, withdrawnAt: true },
  });
}

/**
 * For the cohort's managers, and for a learner of it who has `earned` the key. The caller must also have asked
 * `maySeeKey` (writing/policy.ts).
 */
export async function selectOptionalOwnKey(
  actor: Actor,
  slug: string | null,
  { earned }: { earned: boolean },
): Promise<Pick<Rubric, 'instructorsKey' | 'keys'> | null> {
  const id = ownIdOf(slug);
  if (id === null) return null;
  const where = { id, ...(earned ? incidentsKnownTo(actor) : incidentsManagedBy(actor)) };
  const row = await database().ownIncident.findFirst({ where, select: { key: true, claimKey: true } });
  if (row === null) return null;
  const key = claimKeySchema.parse(row.claimKey);
  const keys = questions.map((question) => ({ claimKey: claimKeyFor(question, key) }));
  return { instructorsKey: row.key, ...(Object.keys(key).length > 0 && { keys }) };
}

export interface EditedIncident {
  id: string;
  cohortId: string;
  fields: OwnIncidentFields;
  version: string;
  withdrawn: boolean;
}

/** An incident as its form shows it, for its cohort's managers. `id` may be any string. */
export async function selectOptionalEdited(actor: Actor, id: string): Promise<EditedIncident | null> {
  if (ownIdOf(ownSlug(id)) === null) return null;
  const row = await database().ownIncident.findFirst({ where: { id, ...incidentsManagedBy(actor) } });
  if (row === null) return null;
  const fields = fieldsOf(row);
  return { id, cohortId: row.cohortId!, fields, version: versionOf(fields), withdrawn: row.withdrawnAt !== null };
}

export const fieldsOf = ({ title, url, text, key, claimKey }: OwnIncident): OwnIncidentFields => ({
  title,
  url: url ?? '',
  text: text ?? '',
  key,
  claimKey: claimKeySchema.parse(claimKey),
});

/** A form sends this back, so that a save notices a colleague's changes. */
export const versionOf = ({ title, url, text, key, claimKey }: OwnIncidentFields): string =>
  hash('sha256', JSON.stringify([title, url, text, key, claimKey]), 'base64url');
