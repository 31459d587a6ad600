'use server';
/** The account pages' forms. */
import { cookies } from 'next/headers';
import { z } from 'zod';
import { emailSchema, nameSchema, newPasswordSchema, proofSchema } from '#contract/account/fields.ts';
import { setPassword } from '#domain/account/set-password.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { formAction, type Outcome } from '#server/requests/request/form-action.ts';
import { endSessions } from '#server/requests/session/end-sessions.ts';
import { endOwnSession } from '#server/requests/session/session-rows.ts';
import { beginSession, ownFixedEnd, requireActor, anybody } from '#server/requests/session/session.ts';
import { markSignedOut } from '#server/requests/session/shared-computer.ts';
import { signUpSetting } from '#server/settings.ts';
import { createAccount, createFirstAccount } from './create-account.ts';
import { mayChoosePassword, maySignUp } from './policy.ts';
import { ownWaysIn, refusalOfProof, type WaysIn } from './proof.ts';
import { installationIsNew, selectOptionalSetUpLink } from './queries.ts';

const newAccountSchema = z.object({ name: nameSchema, email: emailSchema, password: newPasswordSchema });

const refusals = {
  'email-taken': 'An account with this email already exists. Sign in instead.',
  removed: 'This email belongs to a removed account. Ask the operator to restore it.',
};

const refusedEmail = (kind: keyof typeof refusals): Outcome => ({
  kind: 'refused',
  field: 'email',
  message: refusals[kind],
});

/** After `done`, the form signs in with the same credentials. */
export const signUp = formAction({
  schema: newAccountSchema,
  who: anybody,
  async may() {
    const decision = maySignUp({ isNew: await installationIsNew(), signUp: signUpSetting() });
    return decision.kind === 'denied' ? decision : mayChoosePassword();
  },
  limit: 'signUpByAddress',
  async act(_visitor, account) {
    const creation = await createAccount(database(), account);
    if (creation.kind === 'created') return { kind: 'done', message: 'Account created.' };
    return refusedEmail(creation.kind);
  },
});

const linkSpent = 'This link has already been used or has expired. Restart the server to get a new one.';

/** Creates the first account, which becomes the operator. */
export const setUp = formAction({
  schema: newAccountSchema.extend({ token: z.string().max(200, linkSpent) }),
  who: anybody,
  limit: 'setUpByAddress',
  async act(_visitor, { token, ...account }) {
    // Check the token first, because hashing the password is expensive.
    if ((await selectOptionalSetUpLink(token)) === null) return { kind: 'refused', field: 'token', message: linkSpent };
    const creation = await createFirstAccount(database(), token, account);
    switch (creation.kind) {
      case 'created':
        return { kind: 'done', message: 'Account created.' };
      case 'email-taken':
      case 'removed':
        return refusedEmail(creation.kind);
      case 'link-spent':
        return { kind: 'refused', field: 'token', message: linkSpent };
    }
  },
});

/** Ends all of the account's sessions, including this one. */
export const signOutEverywhere = formAction({
  schema: z.object({}),
  who: requireActor,
  async act(actor) {
    await endSessions(database(), actor.id);
    markSignedOut(await cookies(), true);
    return { kind: 'done', message: 'Signed out everywhere.' };
  },
});

/** Ends every session except this one. */
export const changePassword = formAction({
  schema: z.object({ current: proofSchema, password: newPasswordSchema }),
  who: requireActor,
  may: (actor) => mayChoosePassword(actor),
  async act(actor, { current, password }) {
    const refusal = await refusalOfProof(actor.id, current);
    if (refusal !== null) return refusal;
    const ways = await ownWaysIn(actor.id);
    const done = ways.password === 'set' ? 'changed' : 'set';
    const hadTokens = (await database().personalToken.count({ where: { accountId: actor.id } })) > 0;
    const tokens = hadTokens ? ', and your tokens were revoked' : '';
    await beginSession(actor.id, await setPassword(database(), actor.id, password), await ownFixedEnd());
    return {
      kind: 'done',
      message: `Password ${done}. You’ve been signed out everywhere else${tokens}.${stillLinked(ways)}`,
    };
  },
});

/** Someone who knew the old password may have linked their own identity, which a new password does not shut out. */
function stillLinked({ password, provider }: WaysIn): string {
  if (password !== 'set' || provider === null) return '';
  const who = provider.email === null ? '' : ` as ${provider.email}`;
  return ` Your account is still linked to ${provider.name}${who}. If you didn’t link it, unlink it now.`;
}

/** Ends one of the account's sessions at once. */
export const endSessionByForm = formAction({
  schema: z.object({ session: z.uuid('Session not found.') }),
  who: requireActor,
  async act(actor, { session }) {
    return (await endOwnSession(database(), actor.id, session))
      ? { kind: 'done', message: 'Session signed out.' }
      : refused('This session has already ended.');
  },
});
