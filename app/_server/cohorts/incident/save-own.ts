/** Adds or edits an instructor's own incident, and logs it. Nothing here or elsewhere fetches its link. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import {
  ownIncidentFieldsSchema,
  ownIncidentsMax,
  type OwnIncidentFields,
} from '#content/course/own-incident-fields.ts';
import { ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { now } from '#domain/clock.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { changeCourse, type Changing } from '../assignment/change-course.ts';
import { fieldsOf, versionOf } from './select-own.ts';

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

const columnsOf = (fields: OwnIncidentFields) => ({ ...fields, url: fields.url || null, text: fields.text || null });

async function add({ transaction, cohort, log }: Changing, fields: OwnIncidentFields): Promise<OwnSaved> {
  const columns = { cohortId: cohort, ...columnsOf(fields), withdrawnAt: null };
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
  const before = fieldsOf(row);
  const claimsDiffer = !isDeepStrictEqual(before.claimKey, fields.claimKey);
  const changed = (['title', 'url', 'text', 'key'] as const).filter(
    (field) => before[field] !== fields[field] || (field === 'key' && claimsDiffer),
  );
  if (changed.length === 0) return { kind: 'done', id };
  if (versionOf(before) !== version) return { kind: 'changed-elsewhere', version: versionOf(before) };
  await transaction.ownIncident.update({ where: { id }, data: columnsOf(fields) });
  await log({ kind: 'incident-edited', detail: { title: fields.title, changed } });
  return { kind: 'done', id };
}
