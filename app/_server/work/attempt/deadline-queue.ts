/** The site's own pg-boss, which only ever sends deadlines. */
import { PgBoss, type PrismaTransactionLike } from 'pg-boss';
import { closesAt, settleMs } from '#contract/attempt/attempt.ts';
import { queueDeadline } from '#domain/queue.ts';
import { poolOptions } from '#prisma/connection.ts';
import { databaseUrl } from '#server/database.ts';

const shared = globalThis as typeof globalThis & { quorumDojoQueue?: Promise<PgBoss> };

/**
 * Opens on first use, with one connection of its own that only reads the list of queues. If opening fails, the next
 * caller retries.
 */
function queue(): Promise<PgBoss> {
  shared.quorumDojoQueue ??= open().catch((error: unknown) => {
    delete shared.quorumDojoQueue;
    throw error;
  });
  return shared.quorumDojoQueue;
}

async function open(): Promise<PgBoss> {
  const boss = new PgBoss({
    ...poolOptions(databaseUrl(), 'site'),
    max: 1,
    migrate: false,
    schedule: false,
    supervise: false,
    registerInstance: false,
  });
  boss.on('error', (error) => console.error(`queue: ${error.message}`));
  return boss.start();
}

/** Has a worker check the attempt once its deadline has passed, if it has one, as part of `transaction`. */
export async function awaitDeadline(
  transaction: PrismaTransactionLike,
  { id, deadlineAt }: { id: string; deadlineAt: Date | null },
): Promise<void> {
  const closes = closesAt(deadlineAt);
  if (closes === null) return;
  await queueDeadline(await queue(), transaction, { attempt: id }, new Date(closes.getTime() + settleMs));
}

/** Closes the queue's connection, before the process or the database ends. */
export async function closeQueue(): Promise<void> {
  const open = shared.quorumDojoQueue;
  delete shared.quorumDojoQueue;
  await (await open)?.stop({ graceful: false });
}
