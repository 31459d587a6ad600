'use server';
/** The server actions with which instructors choose a cohort's incidents and add their own. */
import { z } from 'zod';
import type { FormState } from '#contract/site/form-state.ts';
import { missing } from '../refusal.ts';
import { answerForm } from '../request/form-action.ts';
import { currentCaller, requireActor } from '../session/session.ts';
import { choose, type Chosen } from './choose.ts';
import { saveOwn, type OwnSaved } from './save-own.ts';
import { setWithdrawn } from './withdraw.ts';

export async function chooseIncidents(given: unknown): Promise<Chosen> {
  return choose(await currentCaller(), given);
}

export async function saveOwnIncident(given: unknown): Promise<OwnSaved> {
  return saveOwn(await currentCaller(), given);
}

const withdrawalSchema = z.object({ incident: z.uuid(missing.incident), withdrawn: z.enum(['yes', 'no']) });

export async function withdrawIncidentByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: withdrawalSchema,
      who: requireActor,
      act: (actor, { incident, withdrawn }) => setWithdrawn(actor, incident, withdrawn === 'yes'),
    },
    data,
  );
}
