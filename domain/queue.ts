/**
 * Jobs and news, written as part of a transaction: they exist if and when it commits. The site and the worker both send
 * through here.
 */
import { jobChannel, jobQueue, type Job, type PieceOfNews } from '#contract/job/queue.ts';
import { Prisma } from '#prisma/generated/client.ts';

/** Notifies every site and worker process. */
export async function tell(transaction: Prisma.TransactionClient, news: PieceOfNews): Promise<void> {
  await transaction.$executeRaw`select pg_notify(${jobChannel}, ${JSON.stringify(news)})`;
}

/** As `tell`, for any number of pieces in one statement. */
export async function tellAll(transaction: Prisma.TransactionClient, news: readonly PieceOfNews[]): Promise<void> {
  const pieces = news.map((piece) => JSON.stringify(piece));
  await transaction.$executeRaw`select pg_notify(${jobChannel}, piece) from unnest(${pieces}::text[]) as piece`;
}

/**
 * Part of a statement that queues `job` and wakes the workers, if the relation `given` has a row. It writes the same
 * row as pg-boss's `send`, which cannot be part of another statement. A test compares the two.
 */
export const queueingJob = (job: Job, given: Prisma.Sql): Prisma.Sql => Prisma.sql`
  insert into pgboss.job (id, name, data, keep_until, expire_seconds, deletion_seconds, retry_limit, retry_delay,
    retry_backoff, retry_delay_max, policy, dead_letter, heartbeat_seconds)
  select ${job.id}::uuid, queue.name, ${JSON.stringify(job)}::jsonb, now() + retention_seconds * interval '1s',
    expire_seconds, deletion_seconds, retry_limit, retry_delay,
    retry_backoff, retry_delay_max, policy, dead_letter, heartbeat_seconds
  -- Without the queue this must fail, and not just insert nothing.
  from ${given} left join pgboss.queue on queue.name = ${jobQueue}
  returning pg_notify(${jobChannel}, ${JSON.stringify(job)})::text`;

/** Queues a submission or a run, and wakes the workers. */
export async function queueJob(transaction: Prisma.TransactionClient, job: Job): Promise<void> {
  await transaction.$executeRaw(queueingJob(job, Prisma.sql`(select) as always`));
}
