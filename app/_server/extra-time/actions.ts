'use server';
/** The form of a learner's extra time. */
import type { FormState } from '../../../contract/form-state.ts';
import { requireActor } from '../account/session.ts';
import { answerForm } from '../form-action.ts';
import { extraTimeSchema, setExtraTime } from './set-extra-time.ts';

/** Fields `cohort`, `account`, `percent` and `minutes`. Whether the actor manages the cohort is asked by `setExtraTime`. */
export async function setExtraTimeByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm({ schema: extraTimeSchema, who: requireActor, act: setExtraTime }, data);
}
