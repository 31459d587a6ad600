/** The present password, asked for again of somebody who is signed in: whoever finds a browser open must not be able to take the account. */
import { database } from '../database.ts';
import type { Outcome } from '../form-action.ts';
import { inWords } from '../limit/in-words.ts';
import { limits } from '../limit/limits.ts';
import { verifyPassword } from '../../../records/account/password.ts';

/** Null where `current` is the account's password; else the answer for the form, whose field is `current`. */
export async function refusalOfOwnPassword(accountId: string, current: string): Promise<Outcome | null> {
  const taken = await limits.ownPassword.take(accountId);
  if (taken.kind === 'exceeded')
    return { kind: 'refused', message: `Too many tries. Try again in ${inWords(taken.retryInMs)}.` };
  const { passwordHash } = await database().account.findUniqueOrThrow({ where: { id: accountId } });
  if (!(await verifyPassword(passwordHash, current)))
    return { kind: 'refused', field: 'current', message: 'Your current password is incorrect.' };
  await limits.ownPassword.forget(accountId);
  return null;
}
