/** Who may do what with accounts. Plain functions of plain values; every action and query asks them. */
import { allowed, denied } from '../../../records/decision.ts';
import type { Decision } from '../../../records/decision.ts';
import { operatorsOnly } from '../refusal.ts';
import type { Actor } from './actor.ts';

export const mayManageAccounts = (actor: Actor): Decision => (actor.operator ? allowed : denied(operatorsOnly));

/** An operator cannot remove themself, so that an installation never stands without one. */
export function mayRemoveAccount(actor: Actor, accountId: string): Decision {
  const decision = mayManageAccounts(actor);
  if (decision.kind === 'denied') return decision;
  return actor.id === accountId ? denied('You can’t remove your own account.') : allowed;
}

/** Their own password they change in the settings, where the present one is asked for: whoever finds their browser open must not take the account. */
export function mayMakePasswordLink(actor: Actor, accountId: string): Decision {
  const decision = mayManageAccounts(actor);
  if (decision.kind === 'denied') return decision;
  return actor.id === accountId ? denied('Change your own password in Settings.') : allowed;
}

/** Nobody takes it from themself, so that an installation never stands without an operator. */
export function mayDismissOperator(actor: Actor, accountId: string): Decision {
  const decision = mayManageAccounts(actor);
  if (decision.kind === 'denied') return decision;
  return actor.id === accountId ? denied('Ask another operator to do this for you.') : allowed;
}

/** Open to anybody once the installation has its operator, unless the operator closed it. */
export function maySignUp(installation: { isNew: boolean; signUp: 'open' | 'closed' }): Decision {
  if (installation.isNew) return denied('Create the first account with the link printed when the server started.');
  return installation.signUp === 'open'
    ? allowed
    : denied('Sign-up is closed. Ask your instructor for an invitation link.');
}
