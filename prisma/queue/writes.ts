/**
 * The changes to jobs that pg-boss's API cannot make. Sending, taking and completing are parts of larger statements, so
 * that a job and its row change in one round trip. Through the API each needs a transaction of four statements or more.
 * installed-version.database.test.ts compares these three with pg-boss's own.
 */
import { jobChannel, jobQueue, type Job } from '#contract/job/queue.ts';
import { Prisma } from '../generated/client.ts';

/** A literal, so that a kept plan knows that this queue holds nearly all of the table's rows. */
const queue = Prisma.raw(`'${jobQueue}'`);

/** As `send`, if the relation `given` has a row. It also wakes the workers. */
export const queueingJob = (job: Job, given: Prisma.Sql): Prisma.Sql => Prisma.sql`
  insert into pgboss.job (id, name, data, keep_until, expire_seconds, deletion_seconds, retry_limit, retry_delay,
    retry_backoff, retry_delay_max, policy, dead_letter, heartbeat_seconds)
  select ${job.id}::uuid, queue.name, ${JSON.stringify(job)}::jsonb, now() + retention_seconds * interval '1s',
    expire_seconds, deletion_seconds, retry_limit, retry_delay,
    retry_backoff, retry_delay_max, policy, dead_letter, heartbeat_seconds
  -- Without the queue this must fail, and not just insert nothing.
  from ${given} left join pgboss.queue on queue.name = ${jobQueue}
  returning pg_notify(${jobChannel}, ${JSON.stringify(job)})::text`;

/**
 * Locks a waiting job and returns its `id`, unless another worker has it. `fetch` cannot be told which job to take.
 * `wasSorted` says that other jobs may be parked behind it (lanes.ts).
 * Unlike `fetch`, this ignores `pauseQueue`, which nothing here calls.
 */
export const lockingJob = (id: Prisma.Sql): Prisma.Sql => Prisma.sql`
  select id, singleton_key is not null as "wasSorted" from pgboss.job
  where name = ${queue} and id = ${id} and state < 'active' and start_after <= now()
  for update skip locked`;

/** The rest of `fetch`, for a locked job. Returns its `id` and `retryCount`. */
export const startingJob = (id: Prisma.Sql): Prisma.Sql => Prisma.sql`
  update pgboss.job set state = 'active', started_on = now(), heartbeat_on = now(),
    retry_count = retry_count + (started_on is not null)::int
  where name = ${queue} and id = ${id}
  returning id, retry_count as "retryCount"`;

/** As `complete`. Returns the job's `id`, `queuedAt` and `startedAt`. */
export const completingJob = (id: string): Prisma.Sql => Prisma.sql`
  update pgboss.job set state = 'completed', completed_on = now()
  where name = ${queue} and id = ${id}::uuid and state = 'active'
  returning id, created_on as "queuedAt", started_on as "startedAt"`;

/**
 * Returns a job to the queue as if it had never been taken. `fail` and `resume` would use up a retry, so four restarts
 * would end it as an internal error. Sending it again would lose its place.
 */
export const puttingBack = ({ id, retryCount }: { id: string; retryCount: number }): Prisma.Sql => Prisma.sql`
  update pgboss.job set state = 'created', started_on = null, heartbeat_on = null
  where name = ${queue} and id = ${id}::uuid and state = 'active' and retry_count = ${retryCount}`;

/**
 * The column and the condition that find every job and dead letter about the rows whose `id` the query `work` returns.
 * Erasure also runs on restored backups, whose older schema pg-boss refuses to open, and whose jobs may name attempts.
 */
export const jobData = 'pgboss.job.data';
export const isJobAbout = (work: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`coalesce(data->>'id', data->>'attempt') in (select id::text from (${work}) as work)`;

/** `deleteJob` takes no query, and a dead letter has an id of its own. */
export const deletingJobsAbout = (work: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`delete from pgboss.job where ${isJobAbout(work)}`;
