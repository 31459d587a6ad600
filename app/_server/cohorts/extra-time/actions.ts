'use server';
/** The form that sets a learner's extra time. */
import type { FormState } from '#contract/site/form-state.ts';
import { answerForm } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { extraTimeSchema, setExtraTime } from './set-extra-time.ts';

/** Fields `cohort`, `account`, `percent` and `minutes`. `setExtraTime` checks that the actor manages the cohort. */
export async function setExtraTimeByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm({ schema: extraTimeSchema, who: requireActor, act: setExtraTime }, data);
}
