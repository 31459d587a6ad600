/** The judging queue's safety net: it resends any waiting submission or run that has lost its job. */
import { fromPrisma, type PgBoss } from 'pg-boss';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { deadJobQueue, jobQueue, type Job } from '#contract/job/queue.ts';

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
  // A finished job does not count, because its row is still waiting. A pending dead letter will end the row by itself
  // (bury.ts).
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
