/**
 * Jobs and news, written as part of a transaction: they exist if and when it commits. The site and the worker both send
 * through here.
 */
import { fromPrisma, type PgBoss, type PrismaTransactionLike } from 'pg-boss';
import { deadlineQueue, judgingChannel, judgingQueue } from '../contract/queue.ts';
import type { DeadlineJob, JudgingJob, PieceOfNews } from '../contract/queue.ts';
import type { Prisma } from '../prisma/generated/client.ts';

export type Sender = Pick<PgBoss, 'send'>;

/** Notifies every site and worker process. */
export async function tell(transaction: Prisma.TransactionClient, news: PieceOfNews): Promise<void> {
  await transaction.$executeRaw`select pg_notify(${judgingChannel}, ${JSON.stringify(news)})`;
}

/** Queues a submission or a run, and wakes the workers. */
export async function sendJob(boss: Sender, transaction: Prisma.TransactionClient, job: JudgingJob): Promise<void> {
  const id = await boss.send(judgingQueue, job, { id: job.id, db: fromPrisma(transaction) });
  if (id === null) throw new Error(`The queue rejected the job for ${job.kind} ${job.id}.`);
  await tell(transaction, job);
}

/** Has a worker check an attempt's deadline. `startAfter` is a moment, or seconds from now by the database's clock. */
export async function sendDeadline(
  boss: Sender,
  transaction: PrismaTransactionLike,
  job: DeadlineJob,
  startAfter: Date | number,
): Promise<void> {
  const id = await boss.send(deadlineQueue, job, { startAfter, db: fromPrisma(transaction) });
  if (id === null) throw new Error(`The queue rejected the deadline for attempt ${job.attempt}.`);
}
