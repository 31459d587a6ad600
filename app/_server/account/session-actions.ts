'use server';
/** The settings' list of sessions. */
import { z } from 'zod';
import { database } from '../database.ts';
import { allowed } from '../../../records/decision.ts';
import { answerForm } from '../form-action.ts';
import type { FormState } from '../../../contract/form-state.ts';
import { requireActor } from './session.ts';
import { endOwnSession } from './sessions.ts';

/** Field `session`. Ends one of the account's sessions at once. */
export async function endSessionByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: z.object({ session: z.uuid('Session not found.') }),
      who: requireActor,
      may: () => allowed,
      async act(actor, { session }) {
        return (await endOwnSession(database(), actor.id, session))
          ? { kind: 'done', message: 'Session signed out.' }
          : { kind: 'refused', message: 'This session has already ended.' };
      },
    },
    data,
  );
}
