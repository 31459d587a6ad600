/** The net under the judging queue: a submission or run that waits without a job is sent again, whatever became of the job. */
import { fromPrisma } from 'pg-boss';
import type { PgBoss } from 'pg-boss';
import type { PrismaClient } from '../prisma/generated/client.ts';
import { deadJudgingQueue, judgingQueue } from '../contract/queue.ts';
import type { JudgingJob } from '../contract/queue.ts';

export interface Searching {
  database: PrismaClient;
  boss: Pick<PgBoss, 'send'>;
  now(): Date;
}

/** Row and job are written together, so nothing younger needs looking at. */
const youngestMs = 60_000;

/**
 * Sends what was lost, oldest first, and returns how many jobs that were. Any number of workers may do this at the same moment: a
 * job's id is its row's, and of two jobs with one id the queue takes the first.
 */
export async function sendLost({ database, boss, now }: Searching): Promise<number> {
  const before = new Date(now().getTime() - youngestMs);
  // A job that is over counts for nothing, as its row still waits. A dead letter that waits will end the row by itself (bury.ts).
  const lost = await database.$queryRaw<JudgingJob[]>`
    with waiting as (
      select 'submission' as kind, id, "createdAt" from "Submission" where state = 'queued' and "createdAt" < ${before}
      union all
      select 'run', id, "createdAt" from "Run" where state = 'queued' and "createdAt" < ${before}
    )
    select kind, id from waiting
    where not exists (
      select from pgboss.job where name = ${judgingQueue} and job.id = waiting.id and state <= 'active'
    ) and not exists (
      select from pgboss.job where name = ${deadJudgingQueue} and data->>'id' = waiting.id::text and state <= 'active'
    )
    order by "createdAt" limit 1000`;
  let count = 0;
  for (const job of lost) if (await sendAgain(job, database, boss)) count += 1;
  return count;
}

/** Returns false where another worker was faster. */
const sendAgain = (job: JudgingJob, database: PrismaClient, boss: Searching['boss']): Promise<boolean> =>
  database.$transaction(async (transaction) => {
    // pg-boss keeps a job for a while after its end, and takes no other with its id.
    await transaction.$executeRaw`
      delete from pgboss.job where name = ${judgingQueue} and id = ${job.id}::uuid and state > 'active'`;
    return (await boss.send(judgingQueue, job, { id: job.id, db: fromPrisma(transaction) })) !== null;
  });
