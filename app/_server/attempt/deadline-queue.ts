/** The site's own pg-boss, which only ever sends deadlines. */
import { PgBoss, type PrismaTransactionLike } from 'pg-boss';
import type { Deadline } from '#contract/job/queue.ts';
import { queueDeadline } from '#domain/queue.ts';
import { poolOptions } from '#prisma/connection.ts';
import { databaseUrl } from '../database.ts';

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

/** Has a worker check the attempt once `at` has passed, as part of `transaction`. */
export const enqueueDeadline = async (transaction: PrismaTransactionLike, job: Deadline, at: Date): Promise<void> =>
  queueDeadline(await queue(), transaction, job, at);

/** Closes the queue's connection, before the process or the database ends. */
export async function closeQueue(): Promise<void> {
  const open = shared.quorumDojoQueue;
  delete shared.quorumDojoQueue;
  await (await open)?.stop({ graceful: false });
}
