/** Finds and locks the attempt that receives new work. */
import type { Attempt, Prisma } from '#prisma/generated/client.ts';

type Transaction = Prisma.TransactionClient;

/**
 * Blocks other transactions from opening an attempt for this learner and kata until `transaction` ends. The lock is
 * advisory because there is no row to lock before the first attempt; without it, the index `Attempt_open_key` would
 * reject the second opener with an error.
 */
async function takeTurn(transaction: Transaction, accountId: string, kata: string): Promise<void> {
  const turn = `attempts of ${kata} by ${accountId}`;
  await transaction.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${turn}, 0))`;
}

/**
 * Locks and returns the learner's newest attempt of this kata, so that no worker ends it meanwhile; null before the
 * first. The lock waits for any transaction that is ending the attempt. A separate statement then reads the row, and so
 * sees that transaction's changes.
 */
export async function lockNewest(transaction: Transaction, accountId: string, kata: string): Promise<Attempt | null> {
  await takeTurn(transaction, accountId, kata);
  const [found] = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Attempt" where "accountId" = ${accountId}::uuid and kata = ${kata}
    order by number desc limit 1 for update`;
  return found === undefined ? null : transaction.attempt.findUniqueOrThrow({ where: { id: found.id } });
}

/** Locks and returns one of this learner's attempts; null if they have none with this id. */
export async function lockAttempt(transaction: Transaction, accountId: string, id: string): Promise<Attempt | null> {
  const [found] = await transaction.$queryRaw<{ id: string }[]>`
    select id from "Attempt" where id = ${id}::uuid and "accountId" = ${accountId}::uuid for update`;
  return found === undefined ? null : transaction.attempt.findUniqueOrThrow({ where: { id } });
}
