/** What it costs to take a job from a long queue, compared with a shorter one. The target is a ratio of 2. */
import { randomUUID } from 'node:crypto';
import { unrestricted } from '#domain/work/access/reader.ts';
import { takeTurn } from '#domain/work/judging/take-turn.ts';
import { createPrisma } from '#prisma/client.ts';
import { withScratchPostgres } from '#prisma/embedded/server.ts';
import { completingJob } from '#prisma/queue/writes.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { type Queue, sendBurst, withQueue } from './queue.ts';

export interface Drain {
  waiting: number;
  /** The first take sorts the whole burst. */
  firstMs: number;
  /** Over all takes until the queue is empty, the first included. */
  meanMs: number;
}

/** The waiting learners are spread over this many. */
const cohorts = 10;

export async function measureTaking(): Promise<{ short: Drain; long: Drain; ratio: number }> {
  const short = await withEmptyQueue((queue) => drain(queue, 600));
  const long = await withEmptyQueue((queue) => drain(queue, 6000));
  return { short, long, ratio: long.meanMs / short.meanMs };
}

async function drain(queue: Queue, waiting: number): Promise<Drain> {
  const taking = { reader: unrestricted(queue.database, 'worker'), workerId: randomUUID() };
  // An idle worker has made its plans for an empty queue.
  await takeTurn('anybody', taking);
  for (let count = 0; count < cohorts; count += 1) {
    const cohort = await queue.database.cohort.create({ data: { name: 'Some class', joinCode: randomUUID() } });
    await sendBurst(queue, { learners: waiting / cohorts, cohortId: cohort.id });
  }
  const timesMs: number[] = [];
  while (timesMs.length < waiting) {
    const startedAt = performance.now();
    const job = await takeTurn('anybody', taking);
    timesMs.push(performance.now() - startedAt);
    await queue.database.$executeRaw(completingJob(job!.id));
  }
  return { waiting, firstMs: timesMs[0]!, meanMs: timesMs.reduce((sum, ms) => sum + ms) / waiting };
}

const withEmptyQueue = <T>(action: (queue: Queue) => Promise<T>): Promise<T> =>
  withScratchPostgres(async (databaseUrl) => {
    await applyMigrations(databaseUrl, null);
    const database = createPrisma(databaseUrl, 'worker');
    return withQueue({ database, databaseUrl }, action).finally(() => database.$disconnect());
  });
