import { randomUUID } from 'node:crypto';
import { PgBoss } from 'pg-boss';
import { beforeEach, expect, it, vi } from 'vitest';
import { deadJobQueue, jobQueue, type Job } from '#contract/job/queue.ts';
import { passedWith } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { sendLost } from '#domain/work/judging/lost-jobs.ts';
import { takeTurn } from '#domain/work/judging/take-turn.ts';
import { createPrisma, type Database } from '#prisma/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { withTestDatabase } from '#prisma/testing/database.ts';
import { judgeJob } from './judge-job.ts';

let database: Database;
let boss: PgBoss;
let accountId: string;
let attemptId: string;

withTestDatabase({
  async begun(databaseUrl) {
    database = createPrisma(databaseUrl);
    boss = new PgBoss({ connectionString: databaseUrl, max: 2, migrate: false, schedule: false, supervise: false });
    await boss.start();
    accountId = (await database.account.create({ data: { name: 'Lin', email: 'lin@example.test', passwordHash: '' } }))
      .id;
    attemptId = (await someAttempt(database, accountId)).id;
  },
  async ending() {
    await boss.stop({ graceful: false });
    await database.$disconnect();
  },
});

beforeEach(async () => {
  await database.submission.deleteMany();
  await database.run.deleteMany();
  await boss.deleteAllJobs(jobQueue);
  await boss.deleteAllJobs(deadJobQueue);
});

const createdAt = new Date('2026-03-01T10:00:00Z');
const minuteLater = new Date('2026-03-01T10:01:00.001Z');

/** Creates a queued row, which has no job unless `sent`. */
async function waiting(kind: Job['kind'] = 'submission', { sent = false } = {}): Promise<Job> {
  const data = { accountId, kata: 'logical-clocks', language: 'typescript', source: new Uint8Array(), createdAt };
  const { id } = await (kind === 'submission'
    ? database.submission.create({ data: { ...data, attemptId } })
    : database.run.create({ data }));
  const job = { kind, id };
  if (sent) await boss.send(jobQueue, job, { id });
  return job;
}

const look = (at = minuteLater): Promise<number> =>
  sendLost({ reader: unrestricted(database, 'worker'), boss, now: () => at });
const fetch = async (): Promise<unknown> => (await boss.fetch(jobQueue))[0]?.data;

it('a worker requeues a submission or run that has waited a minute without a job', async () => {
  const submission = await waiting();
  const run = await waiting('run');
  expect(await look(new Date(createdAt.getTime() + 59_000))).toBe(0);
  expect(await look()).toBe(2);
  expect([await fetch(), await fetch(), await fetch()]).toEqual([submission, run, undefined]);
});

it('a worker does not requeue a job that is waiting, active or due for a retry', async () => {
  const jobs = [];
  for (let count = 0; count < 3; count += 1) jobs.push(await waiting('submission', { sent: true }));
  const [first] = await boss.fetch(jobQueue);
  const [second] = await boss.fetch(jobQueue);
  await boss.fail(jobQueue, second!.id);
  expect(await look()).toBe(0);
  expect((await boss.getJobById(jobQueue, first!.id))?.state).toBe('active');
  expect((await boss.getJobById(jobQueue, second!.id))?.state).toBe('retry');
});

it('a lost job is requeued once, however many workers look at the same moment', async () => {
  const job = await waiting();
  const counts = await Promise.all([1, 2, 3, 4].map(() => look()));
  expect(counts.sort()).toEqual([0, 0, 0, 1]);
  expect([await fetch(), await fetch()]).toEqual([job, undefined]);
  expect(await look()).toBe(0);
});

it('a job that ended while its submission still waits is replaced', async () => {
  const completed = await waiting('submission', { sent: true });
  await boss.fetch(jobQueue);
  await boss.complete(jobQueue, completed.id);
  const cancelled = await waiting('submission', { sent: true });
  await boss.cancel(jobQueue, cancelled.id);
  expect(await look()).toBe(2);
  expect([await fetch(), await fetch()]).toEqual(expect.arrayContaining([completed, cancelled]));
});

it('a failed job is queued again only if the dead-letter queue has lost it', async () => {
  const job = await waiting();
  await boss.send(jobQueue, job, { id: job.id, retryLimit: 0 });
  await boss.fetch(jobQueue);
  await boss.fail(jobQueue, job.id);
  expect(await look()).toBe(0);
  await boss.deleteAllJobs(deadJobQueue);
  expect(await look()).toBe(1);
  expect(await fetch()).toEqual(job);
});

it('a worker does not requeue a submission that is running or has its verdict', async () => {
  for (const state of ['running', 'done'] as const)
    await database.submission.update({ where: { id: (await waiting()).id }, data: { state } });
  expect(await look()).toBe(0);
});

it('a replay stays a replay after a failed try and the loss of its job', async () => {
  const order = { seed: 7, replay: { seed: 9, schedule: [{ kind: 'local' }] } };
  const code = { kata: 'logical-clocks', language: 'typescript', source: new Uint8Array() };
  const { id } = await database.run.create({ data: { accountId, ...code, report: order, createdAt: new Date(0) } });
  const workerId = randomUUID();
  const store = createJobStore(unrestricted(database, 'worker'), workerId);
  const tryWith = async (grade: (request: object) => Promise<Verdict>): Promise<void> => {
    await boss.deleteAllJobs(jobQueue);
    await sendLost({ reader: unrestricted(database, 'worker'), boss, now: () => new Date(3_600_000) });
    const turn = await takeTurn('anybody', { reader: unrestricted(database, 'worker'), workerId });
    const judge = { grade, run: vi.fn(), on: vi.fn() };
    await judgeJob(turn!.input!, { judge, database, store, workerId, log: () => {} });
  };
  await expect(tryWith(() => Promise.reject(new Error('ours')))).rejects.toThrow('ours');
  await tryWith((request) => {
    expect(request).toMatchObject(order);
    return Promise.resolve(passedWith([]));
  });
  expect(await database.run.findUnique({ where: { id } })).toMatchObject({
    state: 'done',
    report: { kind: 'replayed' },
  });
});
