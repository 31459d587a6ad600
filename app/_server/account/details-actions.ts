'use server';
/** The settings' forms for one's own name and address. Each goes parse → actor → policy → do (form-action.ts). */
import { z } from 'zod';
import { database } from '../database.ts';
import { allowed } from '../../../records/decision.ts';
import { answerForm } from '../form-action.ts';
import { inWords } from '../limit/in-words.ts';
import { limits } from '../limit/limits.ts';
import { changeEmail, changeName } from './details.ts';
import { emailSchema, givenPasswordSchema, nameSchema } from './fields.ts';
import type { FormState } from '../../../contract/form-state.ts';
import { refusalOfOwnPassword } from './own-password.ts';
import { requireActor } from './session.ts';

/** Field `name`. */
export async function changeNameByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: z.object({ name: nameSchema }),
      who: requireActor,
      may: () => allowed,
      async act(actor, { name }) {
        await changeName(database(), actor.id, name);
        return { kind: 'done', message: 'Name changed.' };
      },
    },
    data,
  );
}

/** Fields `email` and `current`, the password: the address is half of what one signs in with. */
export async function changeEmailByForm(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: z.object({ email: emailSchema, current: givenPasswordSchema }),
      who: requireActor,
      may: () => allowed,
      async act(actor, { email, current }) {
        const refusal = await refusalOfOwnPassword(actor.id, current);
        if (refusal !== null) return refusal;
        const taken = await limits.ownEmail.take(actor.id);
        if (taken.kind === 'exceeded')
          return { kind: 'refused', message: `Too many changes. Try again in ${inWords(taken.retryInMs)}.` };
        return (await changeEmail(database(), actor.id, email))
          ? { kind: 'done', message: 'Email changed. Use the new address to sign in from now on.' }
          : {
              kind: 'refused',
              field: 'email',
              message:
                'Another account, possibly a removed one, already uses this email. Change that account’s email first.',
            };
      },
    },
    data,
  );
}
