'use server';
/** What the page shows before somebody is appointed: whose address it is. */
import { z } from 'zod';
import { emailSchema } from '../account/fields.ts';
import { currentActor } from '../account/session.ts';
import { findAppointee } from './members.ts';
import type { Appointee } from './members.ts';

export type Found = { kind: 'found'; appointee: Appointee } | { kind: 'refused'; message: string };

const schema = z.object({ cohort: z.uuid('Cohort not found.'), email: emailSchema });

export async function findAppointeeByEmail(given: { cohort: string; email: string }): Promise<Found> {
  const parsed = schema.safeParse(given);
  if (!parsed.success) return { kind: 'refused', message: parsed.error.issues[0]!.message };
  const actor = await currentActor();
  if (actor === null) return { kind: 'refused', message: 'You’re signed out. Sign in from another tab, then try again here.' }; // prettier-ignore
  const found = await findAppointee(actor, parsed.data.cohort, parsed.data.email);
  return found.kind === 'done' ? { kind: 'found', appointee: found.appointee } : found;
}
