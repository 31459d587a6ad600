/** Ends sessions: one by its id, or all of an account's by raising the version that each carries. */
import { isStillOperator } from '#domain/account/operators.ts';
import { endPasswordLinks } from '#domain/account/set-password.ts';
import { keepForCohorts } from '#domain/change/keep-for-cohorts.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { sessionMaxAgeSeconds, type Session } from './session-token.ts';

const raised = { sessionVersion: { increment: 1 } };

/**
 * Ends one session permanently. Clearing the cookie is not enough: a response in flight may set a renewed one, and a
 * copy could be renewed for ever. An ended session is never renewed, so its row can be deleted long after its last
 * cookie has expired.
 */
export async function endSession(database: PrismaClient, { id, accountId }: Session): Promise<void> {
  const endedAt = new Date();
  // The cookie may have outlived an erased account.
  await database.$executeRaw`
    insert into "Session" (id, "accountId", "endedAt")
    select ${id}::uuid, id, ${endedAt}::timestamptz from "Account" where id = ${accountId}::uuid
    on conflict (id) do update set "endedAt" = excluded."endedAt"`;
  const longAgo = new Date(endedAt.getTime() - 2 * sessionMaxAgeSeconds * 1000);
  await database.session.deleteMany({ where: { endedAt: { lt: longAgo } } });
}

/** Signs the account out everywhere by raising its session version. */
export async function endSessions(database: PrismaClient, accountId: string): Promise<void> {
  await database.account.update({ where: { id: accountId }, data: raised });
}

/**
 * Removes an account, withdraws its records and deletes its standalone drafts and tokens. `by` is null for a
 * terminal command. Returns false if there is no such account, or if `by` is no longer an operator.
 */
export async function removeAndEndSessions(
  database: PrismaClient,
  accountId: string,
  by: string | null,
): Promise<boolean> {
  const at = new Date();
  return database.$transaction(async (transaction) => {
    if (!(await isStillOperator(transaction, by))) return false;
    const { count } = await transaction.account.updateMany({
      where: { id: accountId, removedAt: null },
      data: { removedAt: at, passwordAskedAt: null, ...raised },
    });
    if (count === 0) return false;
    await endPasswordLinks(transaction, accountId);
    await transaction.completionRecord.updateMany({
      where: { accountId, withdrawnAt: null },
      data: { withdrawnAt: at },
    });
    await transaction.standaloneDraft.deleteMany({ where: { accountId } });
    await transaction.personalToken.deleteMany({ where: { accountId } });
    await keepForCohorts(transaction, { kind: 'account-removed', detail: {}, by, about: accountId });
    return true;
  });
}
