'use server';
/** The forms on the page that an invitation link opens. */
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { emailSchema, nameSchema, newPasswordSchema } from '#contract/account/fields.ts';
import { mayChoosePassword } from '#server/people/account/policy.ts';
import { arrivalAction } from '#server/people/sign-on/arrival-form.ts';
import { enter } from '#server/people/sign-on/enter.ts';
import { selectOptionalOwner } from '#server/people/sign-on/identities.ts';
import { emailTaken, mayHaveNewAccount } from '#server/people/sign-on/new-account.ts';
import { problems } from '#server/people/sign-on/problems.ts';
import { refused } from '#server/refusal.ts';
import { formAction, type Outcome } from '#server/requests/request/form-action.ts';
import { requireActor, anybody } from '#server/requests/session/session.ts';
import { joinInvited, signOnInvited, signUpInvited } from './accept.ts';

/**
 * Fields `token` (the link's code), `name`, `email` and `password`. After `done`, the form signs in with the same
 * credentials.
 */
export const signUpByLink = formAction({
  schema: z.object({ token: z.string(), name: nameSchema, email: emailSchema, password: newPasswordSchema }),
  who: anybody,
  may: () => mayChoosePassword(),
  limit: 'signUpByAddress',
  async act(_visitor, { token, ...account }): Promise<Outcome> {
    const accepted = await signUpInvited(token, account);
    if (accepted.kind !== 'email-taken')
      return accepted.kind === 'done' ? { kind: 'done', message: 'You’ve joined.' } : accepted;
    const message = 'An account with this email already exists. Choose “I have an account” to join with it.';
    return { kind: 'refused', field: 'email', message };
  },
});

/** Fields `token` and `arrival` (sign-on/actions.ts). Creates the account, signs in and redirects to the home page. */
export const signOnByLink = arrivalAction({
  schema: z.object({ token: z.string(), arrival: z.string().max(100, problems.stale) }),
  may: (_visitor, _input, { person }) => mayHaveNewAccount(person, { invited: true }),
  limit: 'signUpByAddress',
  async act(_visitor, { token }, { person }): Promise<Outcome> {
    const accepted = await signOnInvited(token, person);
    if (accepted.kind !== 'done') return accepted.kind === 'refused' ? accepted : refused(emailTaken);
    await enter((await selectOptionalOwner(person))!.id, person);
    redirect('/');
  },
});

/** Field `token` (the link's code). Redirects to the home page once they have joined. */
export const joinByLink = formAction({
  schema: z.object({ token: z.string() }),
  who: requireActor,
  limit: 'joining',
  async act(actor, { token }): Promise<Outcome> {
    const accepted = await joinInvited(token, actor);
    if (accepted.kind === 'done') redirect('/');
    return accepted.kind === 'refused' ? accepted : refused('An account with this email already exists.');
  },
});
