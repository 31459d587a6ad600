'use server';
/** What the pages of incidents and of publishers' texts ask for. */
import { z } from 'zod';
import type { Verbatim } from '../../../content/katas/outage-postmortem/findings.ts';
import { fieldLimits } from '../../../content/katas/outage-postmortem/structure.ts';
import { currentActor } from '../account/session.ts';
import { database } from '../database.ts';
import { limits } from '../limit/limits.ts';
import { type Done, removeText, undoText } from '../../../records/publication/keep-text.ts';
import { mayManagePublications, signedOutMessage } from './policy.ts';
import { verbatimOf } from './queries.ts';
import { type Refused, refused } from '../../../records/publication/reading/report.ts';

const quotationSchema = z.object({
  incident: z.string().max(fieldLimits.incident),
  quotation: z.string().max(fieldLimits.quotation),
});

/** `later`: not now, and the same is asked again when the analysis is handed in. */
export type QuotationChecked = { kind: 'checked'; state: Verbatim } | { kind: 'later' };

/** Compares a quotation with the publisher's text, which stays where it is. */
export async function checkQuotation(given: unknown): Promise<QuotationChecked> {
  const actor = await currentActor();
  const parsed = quotationSchema.safeParse(given);
  if (actor === null || !parsed.success) return { kind: 'later' };
  // What is found is told in one word, and often enough asked it would tell the text.
  if ((await limits.quotations.take(actor.id)).kind === 'exceeded') return { kind: 'later' };
  const { incident, quotation } = parsed.data;
  return { kind: 'checked', state: await verbatimOf(incident, quotation) };
}

const removalSchema = z.object({
  incident: z
    .string()
    .max(fieldLimits.incident)
    .regex(/^[a-z\d-]+$/),
});
const undoSchema = removalSchema.extend({ step: z.int() });

/** Submitted analyses stay as they are, but their quotations are no longer checked. */
export async function removePublication(given: unknown): Promise<Done | Refused> {
  return asOperator(removalSchema, given, ({ incident }, by) => removeText(database(), incident, by));
}

/** Undoes the latest import or removal, if that is still `step`. */
export async function undoPublication(given: unknown): Promise<Done | Refused> {
  return asOperator(undoSchema, given, ({ incident, step }, by) => undoText(database(), incident, by, step));
}

async function asOperator<Input>(
  schema: z.ZodType<Input>,
  given: unknown,
  act: (input: Input, by: string) => Promise<Done | Refused>,
): Promise<Done | Refused> {
  const parsed = schema.safeParse(given);
  if (!parsed.success) return refused('This page is out of date. Reload it and try again.');
  const actor = await currentActor();
  if (actor === null) return refused(signedOutMessage);
  const decision = mayManagePublications(actor);
  return decision.kind === 'denied' ? refused(decision.message) : act(parsed.data, actor.id);
}
