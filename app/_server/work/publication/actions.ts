'use server';
/** The server actions for the pages of incidents and publishers' texts. */
import { z } from 'zod';
import type { Verbatim } from '#content/katas/outage-postmortem/findings.ts';
import { fieldLimits } from '#content/katas/outage-postmortem/structure.ts';
import { type Done, removeText, undoText } from '#domain/publication/keep-text.ts';
import { database } from '#server/database.ts';
import type { Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { currentCaller } from '#server/requests/session/session.ts';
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

/** Compares a quotation with the publisher's text, which never leaves the server. */
export async function checkQuotation(given: unknown): Promise<QuotationChecked> {
  const answer = await answerJson(
    {
      schema: quotationSchema,
      // Each answer is only one word, but enough of them would reveal the text.
      limit: 'quotations',
      act: async (actor, { incident, quotation }) =>
        ({ kind: 'checked', state: await verbatimOf(actor, incident, quotation) }) as const,
    },
    await currentCaller(),
    given,
  );
  return answer.kind === 'refused' ? { kind: 'later' } : answer;
}

const undoSchema = incidentSchema.extend({ step: z.int() });

/** Submitted analyses stay as they are, but their quotations are no longer checked. */
export async function removePublication(given: unknown): Promise<Done | Refused> {
  return asOperator(incidentSchema, given, ({ incident }, by) => removeText(database(), incident, by));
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
  return answerJson(
    {
      schema,
      invalid: 'This page is out of date. Reload it and try again.',
      may: mayManagePublications,
      act: (actor, input) => act(input, actor.id),
    },
    await currentCaller(),
    given,
  );
}
