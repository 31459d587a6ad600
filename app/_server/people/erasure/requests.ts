/** A request for erasure: its owner makes and withdraws it, and an operator may decline it. */
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { allowed, type Decision, denied } from '#domain/decision.ts';
import { ledgerIn, readLedger } from '#domain/erasure/ledger.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { backupDirectory } from '#server/settings.ts';

/** Someone must be there to decide. */
export async function mayAskForErasure({ id, operator }: Actor): Promise<Decision> {
  if ((await database().account.count({ where: { id, demo: true } })) > 0)
    return denied('A demo account goes when the operator removes the demo data.');
  const others = { operator: true, removedAt: null, id: { not: id } };
  return operator && (await database().account.count({ where: others })) === 0
    ? denied('You’re the only operator. Appoint another, who can then erase your account.')
    : allowed;
}

/** Asking twice keeps the first date, from which the operator's month runs. */
export async function askForErasure(accountId: string): Promise<Outcome> {
  await database().$executeRaw`
    insert into "ErasureRequest" as request ("accountId", "askedAt") values (${accountId}::uuid, ${now()})
    on conflict ("accountId") do update set "askedAt" = excluded."askedAt", "declinedAt" = null, reason = null
    where request."declinedAt" is not null`;
  return { kind: 'done', message: 'Request sent.' };
}

export const withdrawRequest = (accountId: string): Promise<Outcome> =>
  endRequest(accountId, 'Request withdrawn.', async (transaction) => {
    await transaction.erasureRequest.delete({ where: { accountId } });
  });

export const declineRequest = (by: string, accountId: string, reason: string): Promise<Outcome> =>
  endRequest(accountId, 'Request declined.', async (transaction) => {
    await transaction.erasureRequest.update({ where: { accountId }, data: { declinedAt: now(), reason } });
    await keepChange(transaction, { kind: 'erasure-declined', detail: {}, by, about: accountId });
  });

/** Waits for an erasure that is under way, and knows of one that a crash cut short, so its answer stays true. */
const endRequest = (
  accountId: string,
  message: string,
  end: (transaction: Prisma.TransactionClient) => Promise<void>,
) =>
  database().$transaction(async (transaction): Promise<Outcome> => {
    await transaction.$executeRaw`select from "Account" where id = ${accountId}::uuid for no key update`;
    if ((await transaction.erasureRequest.count({ where: { accountId, declinedAt: null } })) === 0)
      return refused('This request has already been decided or withdrawn.');
    const erased = await readLedger(ledgerIn(backupDirectory())).catch((): string[] => []);
    if (erased.includes(accountId)) return refused('An operator has already agreed, and the account is being erased.');
    await end(transaction);
    return { kind: 'done', message };
  });
