/** Answers a form that creates or links an account for a person who has come from the provider. */
import type { FormState } from '#contract/site/form-state.ts';
import { answerForm, type FormSteps } from '#server/requests/request/form-action.ts';
import type { Visitor } from '#server/requests/session/actor.ts';
import { anybody } from '#server/requests/session/session.ts';
import { type Arrival, thisArrival } from './cookies.ts';
import { problems } from './problems.ts';
import { logRefusal } from './refusal-log.ts';

/** Finds the person whom the form showed, by its field `arrival`, and logs any refusal. */
export async function answerArrivalForm<Input extends { arrival: string }>(
  steps: Omit<FormSteps<Input, Visitor, Arrival>, 'who' | 'find'>,
  data: FormData,
): Promise<FormState> {
  const find = { subject: (_: Visitor, { arrival }: Input) => thisArrival(arrival), orSay: problems.stale };
  const state = await answerForm({ ...steps, who: anybody, find }, data);
  if (state.kind === 'refused') logRefusal('account', state.message, (await thisArrival())?.claims);
  return state;
}
