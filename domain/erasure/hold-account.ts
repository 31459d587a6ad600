/**
 * Runs a transaction while nobody else can write for an account. A save, a verdict and a deadline lock their own row
 * and then the account, and other writers do the reverse, so no order of ours avoids a deadlock. We give way instead,
 * well before PostgreSQL would choose a victim, and try again.
 */
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import { isBusy, patienceMs } from '#prisma/give-way.ts';

/** `work` may run several times. Throws an error that `isBusy` if others hold the account for `patienceMs`. */
export async function holdAccount<T>(
  database: PrismaClient,
  id: string,
  work: (transaction: Prisma.TransactionClient) => Promise<T>,
): Promise<T> {
  const held = async (transaction: Prisma.TransactionClient): Promise<T> => {
    await transaction.$executeRaw`set local lock_timeout = '250ms'`;
    // A new row that points at a locked one has to wait, too.
    await transaction.$executeRaw`select from "Account" where id = ${id}::uuid for update`;
    for (const table of ['"Attempt"', '"Submission"', '"Writing"', '"Run"'])
      await transaction.$executeRaw`select from ${Prisma.raw(table)} where "accountId" = ${id}::uuid for update`;
    return work(transaction);
  };
  const untilMs = performance.now() + patienceMs;
  // Not `whenFree`: an erasure that was cut off may be in the ledger, and a second try could refuse it.
  for (;;) {
    try {
      return await database.$transaction(held);
    } catch (error) {
      if (!isBusy(error) || performance.now() > untilMs) throw error;
    }
  }
}
