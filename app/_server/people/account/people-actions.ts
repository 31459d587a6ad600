'use server';
/** An operator's actions on accounts. Each form has one field, `accountId`. */
import { z } from 'zod';
import type { FormAction } from '#contract/site/form-state.ts';
import { dismissOperator, makeOperator } from '#domain/account/operators.ts';
import { makePasswordLink } from '#domain/account/password-link.ts';
import { restoreAccount } from '#domain/account/restore-account.ts';
import type { Decision } from '#domain/decision.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { formAction, type Outcome } from '#server/requests/request/form-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { mayDismissOperator, mayMakePasswordLink, mayManageAccounts, mayRemoveAccount } from './policy.ts';

const accountAction = (
  may: (actor: Actor, accountId: string) => Decision,
  act: (actor: Actor, accountId: string) => Promise<Outcome>,
): FormAction =>
  formAction({
    schema: z.object({ accountId: z.uuid('Account not found.') }),
    who: requireActor,
    may: (actor, { accountId }) => may(actor, accountId),
    act: (actor, { accountId }) => act(actor, accountId),
  });

/** Only this answer contains the link: the database cannot reproduce it. */
export const makePasswordLinkByForm = accountAction(mayMakePasswordLink, async (actor, accountId) => {
  const made = await makePasswordLink(database(), accountId, actor.id);
  if (made.kind === 'refused') return made;
  const link = { path: `/password/${made.token}`, expiresAtMs: made.expiresAt.getTime() };
  return { kind: 'done', message: 'Link created.', link };
});

/** Blocks sign-in and ends all sessions at once. The account's submitted work is kept. */
export const removeAccount = accountAction(mayRemoveAccount, async (actor, accountId) =>
  (await removeAndEndSessions(database(), accountId, actor.id))
    ? { kind: 'done', message: 'Account removed.' }
    : refused('This account has already been removed, or you’re no longer an operator.'),
);

/** Lets a removed account sign in again. Refuses if the account is not removed. */
export const restoreAccountByForm = accountAction(mayManageAccounts, async (actor, accountId) =>
  (await restoreAccount(database(), accountId, actor.id))
    ? { kind: 'done', message: 'Account restored.' }
    : refused('This account hasn’t been removed.'),
);

/** Gives the account the same rights as every other operator. */
export const makeOperatorByForm = accountAction(mayManageAccounts, async (actor, accountId) => {
  const done = await makeOperator(database(), accountId, actor.id);
  return done.kind === 'done' ? { kind: 'done', message: 'They’re now an operator.' } : done;
});

/** Revokes another operator's rights. Their account stays. */
export const dismissOperatorByForm = accountAction(mayDismissOperator, async (actor, accountId) => {
  const done = await dismissOperator(database(), accountId, actor.id);
  return done.kind === 'done' ? { kind: 'done', message: 'They’re no longer an operator.' } : done;
});
