import type { z } from 'zod';
import type { FormAction } from '#contract/site/form-state.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { requireActor, type Actor } from '#server/requests/session/session.ts';
import type { CohortDone } from './cohorts.ts';

/** A signed-in user's form. `act` checks their rights in the cohort, and `message` words its success. */
export const cohortAction = <Input>(
  schema: z.ZodType<Input>,
  act: (actor: Actor, input: Input) => Promise<CohortDone>,
  message: (input: Input) => string,
): FormAction =>
  formAction({
    schema,
    who: requireActor,
    async act(actor, input) {
      const done = await act(actor, input);
      return done.kind === 'done' ? { kind: 'done', message: message(input) } : done;
    },
  });
