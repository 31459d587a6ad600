/**
 * Instructors' own incidents. To an outsider, every answer is the same as if the incident did not exist. Every change is
 * logged. Nothing here or elsewhere fetches an incident's link.
 */
import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { offersEnough } from '#content/course/incident-choice.ts';
import {
  claimKeySchema,
  ownIncidentFieldsSchema,
  ownIncidentsMax,
  type OwnIncidentFields,
} from '#content/course/own-incident-fields.ts';
import { claimKeyFor } from '#content/katas/outage-postmortem/claims.ts';
import { ownIdOf, ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import type { Rubric } from '#content/prose/rubric.ts';
import { now } from '#domain/clock.ts';
import { incidentsKnownTo, incidentsManagedBy } from '#domain/work/access/private-work.ts';
import type { OwnIncident } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { changeCourse, type Changing } from '../assignment/change-course.ts';
import { readChoices } from './choice.ts';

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
 * For the cohort's managers, and for a learner of it who has `earned` the key or waited for the close. The caller must also have asked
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
  const fields = formFields(row);
  return { id, cohortId: row.cohortId!, fields, version: formVersion(fields), withdrawn: row.withdrawnAt !== null };
}

const formFields = ({ title, url, text, key, claimKey }: OwnIncident): OwnIncidentFields => ({
  title,
  url: url ?? '',
  text: text ?? '',
  key,
  claimKey: claimKeySchema.parse(claimKey),
});

/** A form sends this back, so that a save notices a colleague's changes. */
const formVersion = ({ title, url, text, key, claimKey }: OwnIncidentFields): string =>
  hash('sha256', JSON.stringify([title, url, text, key, claimKey]), 'base64url');

const saveSchema = z.object({
  cohort: z.uuid(missing.cohort),
  /** Null for a new incident. `version` is the one that the form began with. */
  edited: z.object({ id: z.uuid(missing.incident), version: z.string().max(100) }).nullable(),
  fields: ownIncidentFieldsSchema,
});

export type OwnSaved =
  | { kind: 'done'; id: string }
  /** Someone else has changed it. A save that names this `version` overwrites their changes. */
  | { kind: 'changed-elsewhere'; version: string }
  | Refused;

/** Adds or edits an incident. */
export const saveOwn = (actor: Caller, given: unknown): Promise<OwnSaved> =>
  answerJson(
    {
      schema: saveSchema,
      act: (actor, { cohort, edited, fields }) =>
        changeCourse(actor, { cohort }, (changing) =>
          edited ? edit(changing, fields, edited) : add(changing, fields),
        ),
    },
    actor,
    given,
  );

const storedColumns = (fields: OwnIncidentFields) => ({
  ...fields,
  url: fields.url || null,
  text: fields.text || null,
});

async function add({ transaction, cohort, log }: Changing, fields: OwnIncidentFields): Promise<OwnSaved> {
  const columns = { cohortId: cohort, ...storedColumns(fields), withdrawnAt: null };
  // Another try after a lost answer. A second copy could never be deleted.
  const where = { ...columns, claimKey: { equals: fields.claimKey } };
  const same = await transaction.ownIncident.findFirst({ where, select: { id: true } });
  if (same !== null) return { kind: 'done', id: same.id };
  if ((await transaction.ownIncident.count({ where: { cohortId: cohort } })) >= ownIncidentsMax)
    return refused(`A cohort holds up to ${ownIncidentsMax} incidents of its own, including withdrawn ones.`);

  const { id } = await transaction.ownIncident.create({ data: { ...columns, createdAt: now() }, select: { id: true } });
  // An empty list already means all.
  await transaction.cohort.updateMany({
    where: { id: cohort, incidents: { isEmpty: false } },
    data: { incidents: { push: ownSlug(id) } },
  });
  await log({ kind: 'incident-added', detail: { title: fields.title } });
  return { kind: 'done', id };
}

async function edit(
  { transaction, cohort, log }: Changing,
  fields: OwnIncidentFields,
  { id, version }: { id: string; version: string },
): Promise<OwnSaved> {
  const row = await transaction.ownIncident.findFirst({ where: { id, cohortId: cohort } });
  if (row === null) return refused(missing.incident);
  const before = formFields(row);
  const claimsDiffer = !isDeepStrictEqual(before.claimKey, fields.claimKey);
  const changed = (['title', 'url', 'text', 'key'] as const).filter(
    (field) => before[field] !== fields[field] || (field === 'key' && claimsDiffer),
  );
  if (changed.length === 0) return { kind: 'done', id };
  if (formVersion(before) !== version) return { kind: 'changed-elsewhere', version: formVersion(before) };
  await transaction.ownIncident.update({ where: { id }, data: storedColumns(fields) });
  await log({ kind: 'incident-edited', detail: { title: fields.title, changed } });
  return { kind: 'done', id };
}

/** Withdraws an incident or offers it again. Its tick, its open attempts and its analyses stay as they are. */
export async function setWithdrawn(actor: Actor, id: string, withdrawn: boolean): Promise<Outcome> {
  const incident = await selectOptionalEdited(actor, id);
  if (incident === null) return refused(missing.incident);
  const { cohortId: cohort, fields } = incident;
  const done = { kind: 'done', message: withdrawn ? 'Withdrawn.' : 'Learners can start it again.' } as const;
  return changeCourse(actor, { cohort }, async ({ transaction, before, log }) => {
    const choices = await readChoices(transaction, cohort, before);
    if (choices.some((choice) => choice.own?.id === id && choice.withdrawn === withdrawn)) return done;
    if (withdrawn && !offersEnough(choices.filter(({ own, ticked }) => ticked && own?.id !== id)))
      return refused('Tick another incident first. Learners need two that they can start.');
    await transaction.ownIncident.update({ where: { id }, data: { withdrawnAt: withdrawn ? now() : null } });
    await log({ kind: withdrawn ? 'incident-withdrawn' : 'incident-offered', detail: { title: fields.title } });
    return done;
  });
}
