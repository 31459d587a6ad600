/** Builds a server action that an HTML form posts to, with or without JavaScript. */
import { refillOf, type FormAction, type FormDone } from '#contract/site/form-state.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor, Visitor } from '../session/actor.ts';
import { runSteps, type Steps } from './action-steps.ts';

export interface FormSteps<Input, Who, Subject = unknown> extends Steps<Input, Who, Subject, Outcome> {
  /** `requireActor`, which redirects a signed-out user to the sign-in page, or `anybody`. */
  who: () => Promise<Who>;
}

/** The result of `act`. */
export type Outcome = FormDone | (Refused & { field?: string; resembles?: string });

/** An action that runs `steps`. Its refusals carry the typed values, except secrets, so the form can refill itself. */
export function formAction<Input, Who extends Actor | Visitor, Subject>(
  steps: FormSteps<Input, Who, Subject>,
): FormAction {
  return async (_before, data) => {
    const fields = textFields(data);
    const outcome = await runSteps(steps, {
      given: fields,
      who: steps.who,
      invalid: ({ message, path }) => ({ ...refused(message), field: path[0]?.toString() }),
    });
    return outcome.kind === 'done' ? outcome : { ...outcome, values: refillOf(fields) };
  };
}

/** Our forms send neither files nor repeated fields, so this drops both and the schema reports them as missing. */
function textFields(data: FormData): Record<string, string> {
  const fields: Record<string, string> = {};
  for (const name of new Set(data.keys())) {
    const all = data.getAll(name);
    const [value] = all;
    // Next's own fields begin with a dollar sign.
    if (all.length === 1 && typeof value === 'string' && !name.startsWith('$')) fields[name] = value;
  }
  return fields;
}
