/** Answers a server action that an HTML form posts to, with or without JavaScript. */
import { refillOf, type FormField, type FormState } from '#contract/site/form-state.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor, Visitor } from '../session/actor.ts';
import { runSteps, type Steps } from './action-steps.ts';

export interface FormSteps<Input, Who, Subject = unknown> extends Steps<Input, Who, Subject, Outcome> {
  /** `requireActor`, which redirects a signed-out user to the sign-in page, or `anybody`. */
  who: () => Promise<Who>;
}

/** The result of `act`. `answerForm` adds the typed values to a refusal. */
export type Outcome = Extract<FormState, { kind: 'done' }> | (Refused & { field?: FormField; resembles?: string });

/**
 * Runs `steps` on a form's fields. A refusal carries the typed values, except secrets, so the form can refill itself.
 */
export async function answerForm<Input, Who extends Actor | Visitor, Subject>(
  steps: FormSteps<Input, Who, Subject>,
  data: FormData,
): Promise<FormState> {
  const fields = textFields(data);
  const outcome = await runSteps(steps, {
    given: fields,
    who: steps.who,
    invalid: ({ message, path }) => ({ ...refused(message), field: path[0] as FormField | undefined }),
  });
  if (outcome.kind === 'done') return outcome;
  return { ...outcome, values: refillOf(fields) };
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
