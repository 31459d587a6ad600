/** Ends an attempt whose time is up. It submits the last draft that was saved in time, even if the browser is gone. */
import { unrestricted } from '#domain/work/access/reader.ts';
import { expireIfDue, listOverdue, type Expiry, type Timekeeper } from '#domain/work/attempt/end.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { givingWay, isBusy } from '#prisma/give-way.ts';

export type Expiring = Timekeeper & { database: PrismaClient };

/**
 * Ends the attempt as of its deadline, however late this runs. It is one transaction under the attempt's row lock, so a
 * concurrent submission or grant is either seen here or sees that the attempt has ended. Idempotent.
 */
export async function expire(id: string, expiring: Expiring): Promise<Expiry> {
  try {
    return await expiring.database.$transaction((transaction) =>
      givingWay(transaction, () => expireIfDue(transaction, id, expiring)),
    );
  } catch (error) {
    if (isBusy(error)) return { kind: 'busy' };
    throw error;
  }
}

/**
 * Ends every attempt whose time is up, oldest first, until `stopping` aborts. Any number of workers may do this at once.
 */
export async function sweepDeadlines(expiring: Expiring, stopping?: AbortSignal): Promise<void> {
  const { database, now, log } = expiring;
  for (const { id } of await listOverdue(unrestricted(database, 'worker'), now())) {
    if (stopping?.aborted) return;
    // One attempt's failure must keep no other open.
    await expire(id, expiring).catch((error: unknown) =>
      log(`worker: ending attempt ${id} failed and will be retried: ${String(error)}`),
    );
  }
}
