/** Adds or edits an instructor's own incident, and logs it. Nothing here or elsewhere fetches its link. */
import { z } from 'zod';
import {
  ownIncidentFieldsSchema,
  ownIncidentsMax,
  type OwnIncidentFields,
} from '#content/course/own-incident-fields.ts';
import { ownSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { changeCourse } from '../assignment/change-course.ts';
import { refusalToLead } from '../cohort/managed.ts';
import { readChoices } from './select-choice.ts';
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
      act: async (actor, { cohort, edited, fields }) =>
        (await refusalToLead(actor, cohort)) ??
        changeCourse({ cohort }, async (transaction) => {
          const choices = await readChoices(transaction, cohort);
          const saving = { by: actor.id, cohort, fields };
          if (edited !== null) return edit(transaction, saving, edited);
          // Another try after a lost answer. A second copy could never be deleted.
          const same = { cohortId: cohort, ...columnsOf(fields), withdrawnAt: null };
          const added = await transaction.ownIncident.findFirst({ where: same, select: { id: true } });
          if (added !== null) return { kind: 'done', id: added.id } as const;
          return choices.filter(({ own }) => own !== null).length < ownIncidentsMax
            ? add(transaction, saving)
            : refused(`A cohort holds up to ${ownIncidentsMax} incidents of its own, including withdrawn ones.`);
        }),
    },
    actor,
    given,
  );

interface Saving {
  by: string;
  cohort: string;
  fields: OwnIncidentFields;
}

const columnsOf = (fields: OwnIncidentFields) => ({ ...fields, url: fields.url || null, text: fields.text || null });

async function add(transaction: Prisma.TransactionClient, { by, cohort, fields }: Saving): Promise<OwnSaved> {
  const { id } = await transaction.ownIncident.create({
    data: { cohortId: cohort, ...columnsOf(fields), createdAt: now() },
    select: { id: true },
  });
  // An empty list already means all.
  await transaction.cohort.updateMany({
    where: { id: cohort, incidents: { isEmpty: false } },
    data: { incidents: { push: ownSlug(id) } },
  });
  await keepChange(transaction, { kind: 'incident-added', detail: { title: fields.title }, by, cohort });
  return { kind: 'done', id };
}

async function edit(
  transaction: Prisma.TransactionClient,
  { by, cohort, fields }: Saving,
  { id, version }: { id: string; version: string },
): Promise<OwnSaved> {
  const row = await transaction.ownIncident.findFirst({ where: { id, cohortId: cohort } });
  if (row === null) return refused(missing.incident);
  const before = fieldsOf(row);
  const changed = (['title', 'url', 'text', 'key'] as const).filter((field) => before[field] !== fields[field]);
  if (changed.length === 0) return { kind: 'done', id };
  if (versionOf(before) !== version) return { kind: 'changed-elsewhere', version: versionOf(before) };
  await transaction.ownIncident.update({ where: { id }, data: columnsOf(fields) });
  await keepChange(transaction, { kind: 'incident-edited', detail: { title: fields.title, changed }, by, cohort });
  return { kind: 'done', id };
}
