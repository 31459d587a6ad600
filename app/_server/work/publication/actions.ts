'use server';
/** The server actions for the pages of incidents and publishers' texts. */
import { z } from 'zod';
import type { Verbatim } from '#content/katas/outage-postmortem/findings.ts';
import { fieldLimits } from '#content/katas/outage-postmortem/structure.ts';
import { removeText, undoText } from '#domain/publication/keep-text.ts';
import { database } from '#server/database.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { mayManagePublications } from './policy.ts';
import { verbatimOf } from './queries.ts';

const incidentSchema = z.object({
  incident: z
    .string()
    .max(fieldLimits.incident)
    .regex(/^[a-z\d-]+$/),
});
const quotationSchema = incidentSchema.extend({ quotation: z.string().max(fieldLimits.quotation) });

/** `later` means that the check did not run. It runs again when the analysis is submitted. */
export type QuotationChecked = { kind: 'checked'; state: Verbatim } | { kind: 'later' };

const compare = scriptAction({
  schema: quotationSchema,
  // Each answer is only one word, but enough of them would reveal the text.
  limit: 'quotations',
  act: async (actor, { incident, quotation }) =>
    ({ kind: 'checked', state: await verbatimOf(actor, incident, quotation) }) as const,
});

/** Compares a quotation with the publisher's text, which never leaves the server. */
export async function checkQuotation(given: z.input<typeof quotationSchema>): Promise<QuotationChecked> {
  const answer = await compare(given);
  return answer.kind === 'refused' ? { kind: 'later' } : answer;
}

const byOperator = { invalid: 'This page is out of date. Reload it and try again.', may: mayManagePublications };

/** Submitted analyses stay as they are, but their quotations are no longer checked. */
export const removePublication = scriptAction({
  ...byOperator,
  schema: incidentSchema,
  act: (actor, { incident }) => removeText(database(), incident, actor.id),
});

/** Undoes the latest import or removal, if that is still `step`. */
export const undoPublication = scriptAction({
  ...byOperator,
  schema: incidentSchema.extend({ step: z.int() }),
  act: (actor, { incident, step }) => undoText(database(), incident, actor.id, step),
});
