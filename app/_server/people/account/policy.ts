/** Who may do what with accounts. Every action and query calls these pure functions. */
import { mayUsePassword } from '#contract/installation/sign-on-settings.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { operatorsOnly } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Only operators manage accounts. The policies below add rules about their own account. */
export const mayManageAccounts = (actor: Actor): Decision => (actor.operator ? allowed : denied(operatorsOnly));

/** Operators cannot remove themselves, so an installation always has one. */
export function mayRemoveAccount(actor: Actor, accountId: string): Decision {
  const decision = mayManageAccounts(actor);
  if (decision.kind === 'denied') return decision;
  return actor.id === accountId ? denied('You can’t remove your own account.') : allowed;
}

/**
 * Operators change their own password in Settings, which asks for the current one. Otherwise anyone who found their
 * browser open could take over the account.
 */
export function mayMakePasswordLink(actor: Actor, accountId: string): Decision {
  const decision = mayManageAccounts(actor);
  if (decision.kind === 'denied') return decision;
  return actor.id === accountId ? denied('Change your own password in Settings.') : allowed;
}

/** Operators cannot dismiss themselves, so an installation always has one. */
export function mayDismissOperator(actor: Actor, accountId: string): Decision {
  const decision = mayManageAccounts(actor);
  if (decision.kind === 'denied') return decision;
  return actor.id === accountId ? denied('Ask another operator to do this for you.') : allowed;
}

/** Anyone may sign up once the installation has an operator, unless the operator has closed sign-up. */
export function maySignUp(installation: { isNew: boolean; signUp: 'open' | 'closed' }): Decision {
  if (installation.isNew) return denied('Create the first account with the link printed when the server started.');
  return installation.signUp === 'open'
    ? allowed
    : denied('Sign-up is closed. Ask your instructor for an invitation link.');
}

/** While passwords are off, only operators choose one. Without an argument, it asks about a new account. */
export const mayChoosePassword = (account = { operator: false }): Decision =>
  mayUsePassword(account) ? allowed : denied('Passwords are turned off on this site. Use single sign-on.');
