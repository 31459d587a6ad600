'use server';
/** The form behind the list of sessions in Settings. */
import { z } from 'zod';
import { database } from '../database.ts';
import { answerForm } from '../request/form-action.ts';
import type { FormState } from '#contract/site/form-state.ts';
import { refused } from '../refusal.ts';
import { requireActor } from '../session/session.ts';
import { endOwnSession } from '../session/session-rows.ts';

/** Field `session`. Ends one of the account's sessions at once. */
export async function endSessionByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: z.object({ session: z.uuid('Session not found.') }),
      who: requireActor,
      async act(actor, { session }) {
        return (await endOwnSession(database(), actor.id, session))
          ? { kind: 'done', message: 'Session signed out.' }
          : refused('This session has already ended.');
      },
    },
    data,
  );
}
