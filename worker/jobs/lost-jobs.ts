/** The queue's safety nets: for a job whose worker died, a row that lost its job, and a job that fails on every try. */
import { fromPrisma, type PgBoss } from 'pg-boss';
import { deadJobQueue, jobQueue, type Job } from '#contract/job/queue.ts';
import { internalErrorReport, internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import type { Presence } from '../status/presence.ts';
import type { JobStore } from './job-store.ts';
import { nameOf } from './judge-job.ts';

/**
 * Requeues dead workers' jobs without waiting for pg-boss's heartbeat, and returns how many. Any number of workers may
 * do this at once: only one puts the row back, and failing the same try twice has no further effect.
 */
export async function takeOver(boss: PgBoss, store: JobStore, presence: Presence): Promise<number> {
  let count = 0;
  for (const workerId of await store.othersAtWork()) {
    if (!(await presence.isGone(workerId))) continue;
    for (const job of await store.handBack(workerId)) {
      await requeue(boss, job);
      count += 1;
    }
  }
  return count;
}

/** Fails the dead worker's try so that the next can begin. A job with no retries left becomes a dead letter. */
async function requeue(boss: PgBoss, job: Job): Promise<void> {
  const found = await boss.getJobById(jobQueue, job.id);
  if (found === null) await boss.send(jobQueue, job, { id: job.id });
  // Name the try, so that a newer one is left alone if this one has ended meanwhile.
  else if (found.state === 'active')
    await boss.fail(jobQueue, { id: job.id, retryCount: found.retryCount }, { message: 'the worker died' });
}

export interface Searching {
  database: PrismaClient;
  boss: Pick<PgBoss, 'send'>;
  now(): Date;
}

/** A row and its job are written together, so younger rows need no check. */
const youngestMs = 60_000;

/**
 * Resends lost jobs, oldest first, and returns how many. Any number of workers may do this at once: a job has its row's
 * id, and the queue accepts only the first job with a given id.
 */
export async function sendLost({ database, boss, now }: Searching): Promise<number> {
  const before = new Date(now().getTime() - youngestMs);
  // A finished job does not count, because its row is still waiting. A pending dead letter will end the row by itself.
  const lost = await database.$queryRaw<Job[]>`
    with waiting as (
      select 'submission' as kind, id, "createdAt" from "Submission" where state = 'queued' and "createdAt" < ${before}
      union all
      select 'run', id, "createdAt" from "Run" where state = 'queued' and "createdAt" < ${before}
    )
    select kind, id from waiting
    where not exists (
      select from pgboss.job where name = ${jobQueue} and job.id = waiting.id and state <= 'active'
    ) and not exists (
      select from pgboss.job where name = ${deadJobQueue} and data->>'id' = waiting.id::text and state <= 'active'
    )
    order by "createdAt" limit 1000`;
  let count = 0;
  for (const job of lost) if (await sendAgain(job, database, boss)) count += 1;
  return count;
}

/** Returns false if another worker was faster. */
const sendAgain = (job: Job, database: PrismaClient, boss: Searching['boss']): Promise<boolean> =>
  database.$transaction(async (transaction) => {
    // pg-boss keeps a finished job for a while, and refuses another with the same id.
    await transaction.$executeRaw`
      delete from pgboss.job where name = ${jobQueue} and id = ${job.id}::uuid and state > 'active'`;
    return (await boss.send(jobQueue, job, { id: job.id, db: fromPrisma(transaction) })) !== null;
  });

/** Ends a job that failed on every try as an internal error, unless it has an outcome, and alerts the operator. */
export async function bury(job: Job, store: JobStore, alert: (line: string) => void): Promise<void> {
  const task = await store.take(job);
  if (task === null) return;
  const about = { id: job.id, kata: task.kata };
  const written = await store.finish(
    job.kind === 'submission'
      ? { kind: 'submission', id: job.id, verdict: internalErrorVerdict(about) }
      : { kind: 'run', id: job.id, report: internalErrorReport(about) },
  );
  if (written)
    alert(`ALERT internal-error ${job.id}: gave up judging ${nameOf(job)} (${task.kata}): every try failed to finish`);
}
