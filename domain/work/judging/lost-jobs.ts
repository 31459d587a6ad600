/** The queue's safety nets: for a row that lost its job, a job that lost its worker, and an internal error. */
import { fromPrisma, type PgBoss, type SendOptions } from 'pg-boss';
import { jobQueue, type Job } from '#contract/job/queue.ts';
import { minuteMs } from '#contract/time-units.ts';
import { tell } from '#domain/queue.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { releasingStranded } from '#prisma/queue/lanes.ts';
import { lapsedJobs, unburiedJobs, unfinishedJobs } from '#prisma/queue/reads.ts';
import type { Unrestricted } from '../access/reader.ts';
import { describedSql } from '../queue/turns.ts';

export interface Searching {
  reader: Unrestricted;
  boss: Pick<PgBoss, 'send' | 'findJobs' | 'deleteJob'>;
  now(): Date;
}

/** A row and its job are written together, so younger rows need no check. */
const youngestMs = minuteMs;

/**
 * Resends lost jobs, oldest first, and returns how many. Any number of workers may do this at once: a job has its row's
 * id, and the queue accepts only the first job with a given id. It also releases jobs that are parked behind none.
 */
export async function sendLost({ reader: { database }, boss, now }: Searching): Promise<number> {
  await database.$executeRaw(releasingStranded(describedSql));
  const before = new Date(now().getTime() - youngestMs);
  // A finished job does not count, because its row is still waiting. A pending dead letter will end the row by itself.
  const lost = await database.$queryRaw<Job[]>`
    with waiting as (
      select 'submission' as kind, id, "createdAt" from "Submission" where state = 'queued' and "createdAt" < ${before}
      union all
      select 'run', id, "createdAt" from "Run" where state = 'queued' and "createdAt" < ${before}
    )
    select kind, id from waiting
    where not exists (select from (${Prisma.raw(unfinishedJobs)}) as job where job.id = waiting.id)
      and not exists (select from (${Prisma.raw(unburiedJobs)}) as job where job.id = waiting.id::text)
    order by "createdAt" limit 1000`;
  let count = 0;
  for (const job of lost)
    if (await database.$transaction((transaction) => sendAgain(job, transaction, boss))) count += 1;
  return count;
}

/** Returns false if another worker was faster. */
async function sendAgain(
  job: Job,
  transaction: Prisma.TransactionClient,
  boss: Searching['boss'],
  options: SendOptions = {},
): Promise<boolean> {
  // Without the lock, a second worker could delete the job that the first has just sent.
  await transaction.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${`resending ${job.id}`}, 0))`;
  const db = fromPrisma(transaction);
  const [earlier] = await boss.findJobs(jobQueue, { id: job.id, db });
  // pg-boss keeps a finished job for a while, and refuses another with the same id.
  if (earlier?.completedOn) await boss.deleteJob(jobQueue, job.id, { db });
  return (await boss.send(jobQueue, job, { ...options, id: job.id, db })) !== null;
}

/** Returns dead workers' jobs to the queue. pg-boss's round plans a dozen statements, so it runs only if there are any. */
export async function retryLapsed({ database }: Unrestricted, boss: Pick<PgBoss, 'supervise'>): Promise<void> {
  const lapsed = await database.$queryRawUnsafe<unknown[]>(lapsedJobs);
  if (lapsed.length > 0) await boss.supervise();
}

/**
 * Requeues the submissions whose wait after an internal error is over. Each keeps its row, and so its time and its
 * seed. Any number of workers may do this at once: only one changes a row.
 */
export async function rejudgeDue({ reader: { database }, boss, now }: Searching): Promise<void> {
  const isDue = { state: 'done', rejudgeAt: { lte: now() } } as const;
  for (const { id } of await database.submission.findMany({ where: isDue, select: { id: true }, take: 1000 }))
    await database.$transaction(async (transaction) => {
      const { count } = await transaction.submission.updateMany({
        where: { id, ...isDue },
        data: { state: 'queued', verdict: Prisma.DbNull, judgedAt: null, rejudgings: { increment: 1 } },
      });
      if (count === 0) return;
      const job = { kind: 'submission', id } as const;
      // One try per wait, because the program itself may be what brings the judge down.
      await sendAgain(job, transaction, boss, { retryLimit: 0 });
      await tell(transaction, job);
    });
}
