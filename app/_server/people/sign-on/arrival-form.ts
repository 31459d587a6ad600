/** Answers a form that creates or links an account for a person who has come from the provider. */
import type { FormAction } from '#contract/site/form-state.ts';
import { formAction, type FormSteps } from '#server/requests/request/form-action.ts';
import type { Visitor } from '#server/requests/session/actor.ts';
import { anybody } from '#server/requests/session/session.ts';
import { type Arrival, thisArrival } from './cookies.ts';
import { problems } from './problems.ts';
import { logRefusal } from './refusal-log.ts';

/** Finds the person whom the form showed, by its field `arrival`, and logs any refusal. */
export function arrivalAction<Input extends { arrival: string }>(
  steps: Omit<FormSteps<Input, Visitor, Arrival>, 'who' | 'find'>,
): FormAction {
  const find = { subject: (_: Visitor, { arrival }: Input) => thisArrival(arrival), orSay: problems.stale };
  return async (before, data) => {
    const state = await formAction({ ...steps, who: anybody, find })(before, data);
    if (state.kind === 'refused') logRefusal('account', state.message, (await thisArrival())?.claims);
    return state;
  };
}
