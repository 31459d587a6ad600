'use server';
import { refresh } from 'next/cache';
import { redirect } from 'next/navigation';
import { formAction, type Outcome } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { foundCohort, newCohortSchema } from './new-cohort.ts';

/** Redirects to the new cohort's page. */
export const makeCohortByForm = formAction({
  schema: newCohortSchema,
  who: requireActor,
  async act(actor, given): Promise<Outcome> {
    const made = await foundCohort(actor, given);
    // A redirect keeps the layout, whose menu gains Reviews and Cohorts with the first cohort. After a refusal, the
    // form may need dates that its source has gained.
    refresh();
    if (made.kind === 'refused') return made;
    redirect(`/cohorts/${made.id}`);
  },
});
