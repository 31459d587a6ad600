/** Holds this folder's statements to what the installed pg-boss does through its API. */
import { randomUUID } from 'node:crypto';
import { PgBoss } from 'pg-boss';
import { beforeEach, expect, it } from 'vitest';
import { deadJobQueue, jobQueue, queues } from '#contract/job/queue.ts';
import { createPrisma } from '../client.ts';
import { Prisma, type PrismaClient } from '../generated/client.ts';
import { withTestDatabase } from '../testing/database.ts';
import { finishedJobs, unburiedJobs, unfinishedJobs } from './reads.ts';
import { emptyQueue } from './testing/jobs.ts';
import { queueVersion } from './version.ts';
import { completingJob, deletingJobsAbout, lockingJob, puttingBack, queueingJob, startingJob } from './writes.ts';

const { sql } = Prisma;
let database: PrismaClient;
let boss: PgBoss;

withTestDatabase({
  async begun(databaseUrl) {
    database = createPrisma(databaseUrl);
    boss = new PgBoss({ connectionString: databaseUrl, max: 1, migrate: false, schedule: false, supervise: false });
    await boss.start();
  },
  async ending() {
    await boss.stop({ graceful: false });
    await database.$disconnect();
  },
});

beforeEach(() => emptyQueue(database));

async function send(options: { retryLimit?: number } = {}): Promise<string> {
  const id = randomUUID();
  await boss.send(jobQueue, { kind: 'run', id }, { id, ...options });
  return id;
}

/** Every column of a job, without the values of its id and times. */
async function rowOf(id: string): Promise<unknown> {
  const [row] = await database.$queryRaw<{ text: string }[]>`
    select (to_jsonb(job) || jsonb_build_object('keep_until', keep_until - start_after))::text as text
    from pgboss.job where id = ${id}::uuid`;
  return JSON.parse(row!.text.replaceAll(id, 'its id').replaceAll(/\d{4}-\d\d-\d\dT[^"]+/g, 'a time'));
}

it('pg-boss has the schema that our statements were written for, and every queue', async () => {
  expect(queueVersion, 'Check prisma/queue against pg-boss’s new migrations, then raise this number').toBe(48);
  expect(await boss.schemaVersion()).toBe(queueVersion);
  for (const { name } of queues) expect(await boss.getQueue(name)).toMatchObject({ name });
});

it('our statements leave a job just as pg-boss’s own do, whether sent, taken, retried or completed', async () => {
  const theirs = await send();
  const ours = randomUUID();
  async function takeBoth(): Promise<void> {
    await database.$executeRaw(startingJob(sql`(select id from (${lockingJob(sql`${ours}::uuid`)}) as job)`));
    await boss.fetch(jobQueue);
  }
  const steps = [
    () => database.$executeRaw(queueingJob({ kind: 'run', id: ours }, sql`(select) as always`)),
    takeBoth,
    () => boss.fail(jobQueue, [ours, theirs]),
    takeBoth,
    () => Promise.all([database.$executeRaw(completingJob(ours)), boss.complete(jobQueue, theirs)]),
  ];
  for (const step of steps) {
    await step();
    expect(await rowOf(ours)).toEqual(await rowOf(theirs));
  }
  expect(await rowOf(ours)).toMatchObject({ state: 'completed', retry_count: 1 });
});

it('a job that is put back looks as if nobody had taken it', async () => {
  const id = await send();
  const before = await rowOf(id);
  const [job] = await boss.fetch(jobQueue);
  await database.$executeRaw(puttingBack(job!));
  expect(await rowOf(id)).toEqual(before);
});

it('our queries follow a job into the dead-letter queue, and a deletion finds it there too', async () => {
  const read = (): Promise<unknown[]> =>
    Promise.all([unfinishedJobs, finishedJobs, unburiedJobs].map((query) => database.$queryRawUnsafe(query)));
  const id = await send({ retryLimit: 0 });
  expect(await read()).toMatchObject([[{ id, inHand: false }], [], []]);
  await boss.fetch(jobQueue);
  expect(await read()).toMatchObject([[{ id, inHand: true }], [], []]);
  await boss.fail(jobQueue, id);
  expect(await read()).toMatchObject([[], [{ id, retried: false }], [{ id }]]);
  await database.$executeRaw(deletingJobsAbout(sql`select ${id}::uuid as id`));
  for (const name of [jobQueue, deadJobQueue]) expect(await boss.findJobs(name)).toEqual([]);
});
