'use server';
/** How instructors look after an own kata. `manageKata` checks who may call each action. */
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { formAction } from '#server/requests/request/form-action.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { currentCaller, requireActor } from '#server/requests/session/session.ts';
import { deleteKata, ownKataSchema, showSolutions, withdrawKata, type Managed, type NamedKata } from './manage.ts';
import { finishRegrade, startRegrade } from './regrade.ts';

export async function showKataSolutions(given: NamedKata & { shown: boolean }): Promise<Managed> {
  const schema = ownKataSchema.extend({ shown: z.boolean() });
  return answerJson({ schema, act: showSolutions }, await currentCaller(), given);
}

export async function startKataRegrade(given: NamedKata): Promise<Managed> {
  return answerJson({ schema: ownKataSchema, act: startRegrade }, await currentCaller(), given);
}

export async function applyKataRegrade(given: NamedKata): Promise<Managed> {
  return answerJson({ schema: ownKataSchema, act: finishRegrade }, await currentCaller(), given);
}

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
