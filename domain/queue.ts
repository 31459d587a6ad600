/**
 * Jobs and news, written as part of a transaction: they exist if and when it commits. The site and the worker both send
 * through here.
 */
import { jobChannel, type Job, type PieceOfNews } from '#contract/job/queue.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { queueingJob } from '#prisma/queue/writes.ts';

/** Notifies every site and worker process. */
export async function tell(transaction: Prisma.TransactionClient, news: PieceOfNews): Promise<void> {
  await transaction.$executeRaw`select pg_notify(${jobChannel}, ${JSON.stringify(news)})`;
}

/** As `tell`, for any number of pieces in one statement. */
export async function tellAll(transaction: Prisma.TransactionClient, news: readonly PieceOfNews[]): Promise<void> {
  const pieces = news.map((piece) => JSON.stringify(piece));
  await transaction.$executeRaw`select pg_notify(${jobChannel}, piece) from unnest(${pieces}::text[]) as piece`;
}

/** Queues a submission or a run, and wakes the workers. */
export async function queueJob(transaction: Prisma.TransactionClient, job: Job): Promise<void> {
  await transaction.$executeRaw(queueingJob(job, Prisma.sql`(select) as always`));
}
