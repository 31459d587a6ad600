'use server';
/** The forms with which instructors plan a cohort's course. */
import type { FormState } from '#contract/site/form-state.ts';
import type { Preview } from '#contract/teaching/point-changes.ts';
import { answerForm } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { planFormSchema } from './plan-form.ts';
import { setPlan } from './set-plan.ts';

/** A refusal has a `preview` if the save only waits for the instructor to confirm it. */
export type CourseFormState = FormState & { preview?: Preview };

/** Takes the fields of `planFormSchema`. `setPlan` checks that the actor manages the cohort. */
export async function setDatesByForm(_state: FormState, data: FormData): Promise<CourseFormState> {
  return answerForm({ schema: planFormSchema, who: requireActor, act: setPlan }, data);
}
