'use server';
/** The form that sets a learner's extra time. */
import { formAction } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { extraTimeSchema, setExtraTime } from './extra-time.ts';

/** `setExtraTime` checks that the actor manages the cohort. */
export const setExtraTimeByForm = formAction({ schema: extraTimeSchema, who: requireActor, act: setExtraTime });
