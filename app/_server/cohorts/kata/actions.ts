'use server';
/** How instructors look after an own kata. `manageKata` checks who may call each action. */
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { formAction } from '#server/requests/request/form-action.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { deleteKata, ownKataSchema, showSolutions, withdrawKata } from './manage.ts';

export const showKataSolutions = scriptAction({
  schema: ownKataSchema.extend({ shown: z.boolean() }),
  act: showSolutions,
});

/** Withdraws or restores it. */
export const withdrawKataByForm = formAction({
  schema: ownKataSchema.extend({ withdrawn: z.stringbool() }),
  who: requireActor,
  act: withdrawKata,
});

export const deleteKataByForm = formAction({
  schema: ownKataSchema,
  who: requireActor,
  async act(actor, named) {
    const deleted = await deleteKata(actor, named);
    return deleted.kind === 'refused' ? deleted : redirect(`/cohorts/${named.cohort}/course`);
  },
});
