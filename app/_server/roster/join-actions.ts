'use server';
/** The two forms on the page that an invitation link opens. */
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { emailSchema, nameSchema, newPasswordSchema } from '../account/fields.ts';
import type { FormState } from '../../../contract/form-state.ts';
import { requireActor } from '../account/session.ts';
import { anybody } from '../account/visitor.ts';
import { answerForm } from '../form-action.ts';
import type { Outcome } from '../form-action.ts';
import { refused } from '../refusal.ts';
import { joinInvited, signUpInvited } from './accept.ts';

/**
 * Fields `token` (the link's code), `name`, `email` and `password`. After `done`, the form signs in with the same
 * credentials.
 */
export async function signUpByLink(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: z.object({ token: z.string(), name: nameSchema, email: emailSchema, password: newPasswordSchema }),
      who: anybody,
      limit: 'signUpByAddress',
      async act(_visitor, { token, ...account }): Promise<Outcome> {
        const accepted = await signUpInvited(token, account);
        if (accepted.kind !== 'email-taken')
          return accepted.kind === 'done' ? { kind: 'done', message: 'You’ve joined.' } : accepted;
        const message = 'An account with this email already exists. Choose “I have an account” to join with it.';
        return { kind: 'refused', field: 'email', message };
      },
    },
    data,
  );
}

/** Field `token` (the link's code). Redirects to the home page once they have joined. */
export async function joinByLink(_state: FormState, data: FormData): Promise<FormState> {
  return answerForm(
    {
      schema: z.object({ token: z.string() }),
      who: requireActor,
      limit: 'joining',
      async act(actor, { token }): Promise<Outcome> {
        const accepted = await joinInvited(token, actor);
        if (accepted.kind === 'done') redirect('/');
        return accepted.kind === 'refused' ? accepted : refused('An account with this email already exists.');
      },
    },
    data,
  );
}
