'use server';
/** The server actions with which instructors choose a cohort's incidents, and they and learners add their own. */
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { personalFieldsSchema } from '#content/course/own-incident-fields.ts';
import { missing } from '#server/refusal.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { currentCaller, requireActor } from '#server/requests/session/session.ts';
import { choose, type Chosen } from './choice.ts';
import { saveOwn, setWithdrawn, type OwnSaved } from './own.ts';
import { savePersonal } from './personal.ts';

export async function chooseIncidents(given: unknown): Promise<Chosen> {
  return choose(await currentCaller(), given);
}

export async function saveOwnIncident(given: unknown): Promise<OwnSaved> {
  return saveOwn(await currentCaller(), given);
}

const withdrawalSchema = z.object({ incident: z.uuid(missing.incident), withdrawn: z.enum(['yes', 'no']) });

export const withdrawIncidentByForm = formAction({
  schema: withdrawalSchema,
  who: requireActor,
  act: (actor, { incident, withdrawn }) => setWithdrawn(actor, incident, withdrawn === 'yes'),
});

export const savePersonalIncidentByForm = formAction({
  schema: personalFieldsSchema.extend({
    edited: z.uuid(missing.incident).optional(),
    separate: z.stringbool().optional(),
  }),
  who: requireActor,
  limit: 'writings',
  async act(actor, fields) {
    const saved = await savePersonal(actor, fields);
    if (saved.kind === 'refused') return saved;
    if (fields.edited === undefined) redirect(`/katas/outage-postmortem/${saved.slug}`);
    return { kind: 'done', message: 'Saved.' };
  },
});
