'use server';
/** Shows who owns an email address before they are appointed instructor. */
import { z } from 'zod';
import { emailSchema } from '#contract/account/fields.ts';
import { currentActor, type Actor } from '../session/session.ts';
import { answerJson } from '../request/json-action.ts';
import { missing, type Refused } from '../refusal.ts';
import { findAppointee, type Appointee } from './members.ts';

export type Found = { kind: 'found'; appointee: Appointee } | Refused;

const schema = z.object({ cohort: z.uuid(missing.cohort), email: emailSchema });

/** Looks up the account with this email, for an actor who may appoint instructors in the cohort. Changes nothing. */
export async function findAppointeeByEmail(given: { cohort: string; email: string }): Promise<Found> {
  return answerJson({ schema, act: find }, await currentActor(), given);
}

async function find(actor: Actor, { cohort, email }: z.infer<typeof schema>): Promise<Found> {
  const found = await findAppointee(actor, cohort, email);
  return found.kind === 'done' ? { kind: 'found', appointee: found.appointee } : found;
}
