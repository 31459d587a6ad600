/**
 * Asks a signed-in user for their password again, so that someone who finds the browser open cannot take over the
 * account.
 */
import { database } from '../database.ts';
import type { Outcome } from '../request/form-action.ts';
import { limits } from '../limit/limits.ts';
import { verifyPassword } from '#domain/account/password.ts';
import { overLimit } from '../limit/over-limit.ts';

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
