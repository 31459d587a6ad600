/**
 * A signed-in user proves again who they are, by their password or at the provider, so that someone who finds the
 * browser open cannot take over the account.
 */
import { cache } from 'react';
import { mayUsePassword, signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { minuteMs } from '#contract/time-units.ts';
import { verifyPassword } from '#domain/account/password.ts';
import { now } from '#domain/clock.ts';
import { onAPlatform } from '#domain/platform/identity.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import { currentSession } from '#server/requests/session/session.ts';

const proofLastsMs = 5 * minuteMs;

export interface WaysIn {
  /** `off`: passwords are turned off for this account, whether or not it has one. */
  password: 'set' | 'unset' | 'off';
  /** Null unless the account is linked. `proved`: the provider has just confirmed this session's user. */
  provider: { name: string; email: string | null; proved: boolean } | null;
  /** Set if a launch is their only way in. A platform asks for no password, so it is nobody else's proof. */
  platform?: { proved: boolean };
}

/** How the signed-in user can prove who they are. Read once per page. */
export const ownWaysIn = cache(async (accountId: string): Promise<WaysIn> => {
  const account = await database().account.findUniqueOrThrow({ where: { id: accountId } });
  const password = account.passwordHash === null ? 'unset' : 'set';
  const ways: WaysIn = { password: mayUsePassword(account) ? password : 'off', provider: await ownProvider(accountId) };
  if (ways.password === 'set' || ways.provider) return ways;
  const launches = (await database().identity.count({ where: { accountId, ...onAPlatform } })) > 0;
  return launches ? { ...ways, platform: { proved: await isProved(accountId) } } : ways;
});

async function ownProvider(accountId: string): Promise<WaysIn['provider']> {
  const settings = signOnSettings();
  const identity = settings && (await database().identity.findFirst({ where: { accountId, issuer: settings.issuer } }));
  if (settings === null || identity === null) return null;
  return { name: settings.name, email: identity.email, proved: await isProved(accountId) };
}

async function isProved(accountId: string): Promise<boolean> {
  const session = await currentSession();
  const provedAt = { gt: new Date(now().getTime() - proofLastsMs) };
  const proofs = session && (await database().session.count({ where: { id: session.id, accountId, provedAt } }));
  return proofs === 1;
}

/** Returns null if the provider has just confirmed the user or `current` is their password, or else a refusal. */
export async function refusalOfProof(accountId: string, current: string): Promise<Outcome | null> {
  const { password, provider, platform } = await ownWaysIn(accountId);
  if ((provider ?? platform)?.proved) return null;
  const refusal = (message: string): Outcome => ({ kind: 'refused', field: 'current', message });
  if (password === 'set')
    return current === '' ? refusal('Enter your password.') : refusalOfOwnPassword(accountId, current);
  if (provider ?? platform) return refusal('Confirm that it’s you first.');
  return refusal(
    password === 'off' ? 'Link your account to single sign-on first.' : 'Ask the operator for a reset link first.',
  );
}

/** Returns null if `current` is the account's password, or else a refusal for the form. */
export async function refusalOfOwnPassword(accountId: string, current: string): Promise<Outcome | null> {
  const tooMany = await overLimit('ownPassword', accountId);
  if (tooMany !== null) return tooMany;
  const { passwordHash } = await database().account.findUniqueOrThrow({ where: { id: accountId } });
  if (!(await verifyPassword(passwordHash, current)))
    return { kind: 'refused', field: 'current', message: 'Your current password is incorrect.' };
  await limits.ownPassword.forget(accountId);
  return null;
}
