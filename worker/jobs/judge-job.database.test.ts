import { randomUUID } from 'node:crypto';
import { PgBoss } from 'pg-boss';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { deadJobQueue, jobQueue, type Job } from '#contract/job/queue.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore, type JobStore } from '#domain/work/judging/job-store.ts';
import { retryLapsed, sendLost } from '#domain/work/judging/lost-jobs.ts';
import { takeTurn } from '#domain/work/judging/take-turn.ts';
import { createPrisma, type Database } from '#prisma/client.ts';
import { lapseHeartbeat } from '#prisma/queue/testing/jobs.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { withTestDatabase } from '#prisma/testing/database.ts';
import { createHeartbeat } from '../status/heartbeat.ts';
import { bury, judgeJob } from './judge-job.ts';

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

interface Worker {
  id: string;
  store: JobStore;
}

/** A worker without its loop, so that a test can take each step itself. */
function someWorker(): Worker {
  const id = randomUUID();
  return { id, store: createJobStore(unrestricted(database, 'worker'), id) };
}

async function submitted(): Promise<Job> {
  const { id } = await database.submission.create({
    data: {
      accountId,
      attemptId,
      kata: 'logical-clocks',
      language: 'typescript',
      source: new TextEncoder().encode('\ufeffx\u0000'),
    },
  });
  await boss.send(jobQueue, { kind: 'submission', id }, { id });
  return { kind: 'submission', id };
}

const row = ({ id }: Job) => database.submission.findUniqueOrThrow({ where: { id } });
const stateOfJob = async ({ id }: Job) => (await boss.getJobById(jobQueue, id))?.state;

const verdict = (over: Partial<Verdict> = {}): Verdict =>
  ({
    ...internalErrorVerdict({ id: '', kata: 'logical-clocks' }),
    kind: 'exhausted',
    resource: 'time',
    limit: 1,
    ...over,
  }) as Verdict;

const judgeThat = (grade: () => Promise<Verdict>) => ({ grade, run: vi.fn(), on: vi.fn() });

beforeEach(async () => {
  await database.submission.deleteMany();
  await database.run.deleteMany();
  await boss.deleteAllJobs(jobQueue);
  await boss.deleteAllJobs(deadJobQueue);
});

describe('an outcome', () => {
  it('the first verdict stands, however many workers judge the same submission', async () => {
    const one = someWorker();
    const two = someWorker();
    const job = await submitted();
    await one.store.take(job);
    await two.store.take(job);
    const written = await Promise.all([
      one.store.finish({ ...job, kind: 'submission', verdict: verdict({ seed: 1 }) }),
      two.store.finish({ ...job, kind: 'submission', verdict: verdict({ seed: 2 }) }),
    ]);
    expect(written.filter(Boolean)).toHaveLength(1);
    const { verdict: kept, judgedAt } = await row(job);
    expect(kept).toMatchObject({ seed: written[0] ? 1 : 2 });
    expect(await one.store.finish({ ...job, kind: 'submission', verdict: verdict({ seed: 3 }) })).toBe(false);
    expect(await row(job)).toMatchObject({ verdict: kept, judgedAt });
    expect(await one.store.take(job)).toBeNull();
  });

  it('a worker stores an outcome even if the submission put hostile text into it', async () => {
    const { id: workerId, store } = someWorker();
    const job = await submitted();
    const grade = vi.fn(async () => verdict({ kind: 'crashed', error: 'boom \u0000 \ud800' } as Partial<Verdict>));
    await judgeJob((await store.take(job))!, { judge: judgeThat(grade), database, store, workerId, log: () => {} });
    expect(grade).toHaveBeenCalledWith(
      { kata: 'logical-clocks', language: 'typescript', source: '\ufeffx\u0000' },
      expect.any(Function),
    );
    expect(await row(job)).toMatchObject({ state: 'done', workerId: null, verdict: { error: 'boom \ufffd \ufffd' } });
  });

  it.each([
    ['fails', async () => verdict({ kind: 'internal-error', id: 'f00' } as Partial<Verdict>)],
    ['throws', () => Promise.reject(new Error('no child'))],
    ['answers with no verdict at all', async () => ({ kind: 'failed' }) as Verdict],
  ])('a submission returns to the queue if the judge itself %s', async (_what, grade) => {
    const { id: workerId, store } = someWorker();
    const job = await submitted();
    await expect(
      judgeJob((await store.take(job))!, { judge: judgeThat(grade), database, store, workerId, log: () => {} }),
    ).rejects.toThrow();
    expect(await row(job)).toMatchObject({ state: 'queued', verdict: null, workerId: null });
  });

  it('a kata’s own error is recorded at once, alerts the operator, and is judged again later', async () => {
    const { id: workerId, store } = someWorker();
    const job = await submitted();
    const failure = { kind: 'internal-error', id: 'f00', kataError: { message: 'The suite failed.' } } as const;
    const judge = judgeThat(async () => verdict(failure));
    const log = vi.fn();
    await judgeJob((await store.take(job))!, { judge, database, store, workerId, log, tell: () => {} });
    expect(await row(job)).toMatchObject({ state: 'done', verdict: failure, rejudgeAt: expect.any(Date) });
    expect(log.mock.calls).toEqual([[expect.stringContaining('ALERT internal-error f00')]]);
  });

  it('a job that fails on every try ends as an internal error, and alerts the operator', async () => {
    const { store } = someWorker();
    const job = await submitted();
    const alerts: string[] = [];
    await bury(job, store, (line) => alerts.push(line));
    await bury(job, store, (line) => alerts.push(line));
    expect((await row(job)).verdict).toMatchObject({ kind: 'internal-error', id: job.id, kata: 'logical-clocks' });
    expect(alerts).toEqual([expect.stringContaining(`ALERT internal-error ${job.id}`)]);
  });

  it('the alert about an own kata points to its instructors’ Regrade', async () => {
    const job = await submitted();
    await database.submission.update({ where: { id: job.id }, data: { kata: 'own-0123456789ab' } });
    const alert = vi.fn();
    await bury(job, someWorker().store, alert);
    expect(alert.mock.calls).toEqual([
      [expect.stringMatching(/instructors can choose Regrade in the assignment’s Results\.$/)],
    ]);
  });
});

describe('the part that is judged', () => {
  const minutesAgo = (minutes: number) => new Date(Date.now() - minutes * 60_000);
  const clock = { limitSeconds: 1200, deadlineAt: minutesAgo(40) };
  const ended = (end: string, minutes = 50) => ({ ...clock, end, endedAt: minutesAgo(minutes) });
  const memory = { mode: 'from_memory' };

  it.each([
    ['clocks from memory', { ...memory, ...clock }, 'process', 'process'],
    ['its overtime', { ...memory, ...ended('expired') }, 'process', 'process'],
    ['one that ended while the job waited', { ...memory, ...ended('handed_in', 5) }, 'process', 'process'],
    ['one that ended before the run', { ...memory, ...ended('handed_in') }, 'process', undefined],
    ['timed clocks', { mode: 'timed', ...clock }, undefined, undefined],
    ['Raft from memory', { ...memory, ...clock, kata: 'raft-election' }, undefined, undefined],
  ])('the attempt decides which part is judged: %s', async (_, attempt, ofSubmission, ofRun) => {
    const account = { name: 'Kim', email: `${randomUUID()}@example.test`, passwordHash: '' };
    const { id: accountId } = await database.account.create({ data: account });
    const { id: attemptId, kata } = await someAttempt(database, accountId, attempt as object);
    const data = { accountId, kata, language: 'typescript', source: new Uint8Array(), createdAt: minutesAgo(10) };
    const submission = await database.submission.create({ data: { ...data, attemptId } });
    const run = await database.run.create({ data });
    const store = createJobStore(unrestricted(database, 'worker'), randomUUID());
    expect((await store.take({ kind: 'submission', id: submission.id }))!.part).toBe(ofSubmission);
    expect((await store.take({ kind: 'run', id: run.id }))!.part).toBe(ofRun);
  });
});

describe('progress', () => {
  it('only the worker that holds a submission reports progress, until the verdict', async () => {
    const one = someWorker();
    const two = someWorker();
    const job = await submitted();
    await one.store.take(job);
    await one.store.progress(job, 10, 100);
    expect(await row(job)).toMatchObject({ state: 'running', schedulesExplored: 10, schedulesPlanned: 100 });
    await two.store.take(job);
    await one.store.progress(job, 20, 100);
    expect(await row(job)).toMatchObject({ schedulesExplored: 0, workerId: two.id });
    await two.store.finish({ ...job, kind: 'submission', verdict: verdict({ schedules: 100 }) });
    await two.store.progress(job, 30, 100);
    expect(await row(job)).toMatchObject({ state: 'done', schedulesExplored: 100 });
  });
});

describe('a dead worker’s job', () => {
  const takeAs = ({ id }: Worker) => takeTurn('anybody', { reader: unrestricted(database, 'worker'), workerId: id });

  /** What the surviving workers do periodically. */
  async function supervise(): Promise<void> {
    await retryLapsed(unrestricted(database, 'worker'), boss);
    await Promise.all([someWorker(), someWorker()].map(({ store }) => store.handBackAbandoned()));
  }

  it('a silent worker’s job returns to the queue once, and that worker cannot fail the next try', async () => {
    const job = await submitted();
    const frozen = await takeAs(someWorker());
    await lapseHeartbeat(database, job.id);
    await supervise();
    expect(await row(job)).toMatchObject({ state: 'queued', workerId: null });
    expect(await takeAs(someWorker())).toMatchObject({ id: job.id, retryCount: 1 });
    await boss.fail(jobQueue, frozen!);
    expect(await takeAs(someWorker())).toBeNull();
  });

  it('a dead worker’s submission is judged even if the queue has lost its job', async () => {
    const job = await submitted();
    await takeAs(someWorker());
    await boss.deleteAllJobs(jobQueue);
    await supervise();
    await sendLost({ reader: unrestricted(database, 'worker'), boss, now: () => new Date('2100-01-01') });
    expect(await takeAs(someWorker())).toMatchObject({ input: job });
  });

  it('a job that kills four workers goes to the dead-letter queue', async () => {
    const job = await submitted();
    for (let deaths = 0; deaths < 4; deaths += 1) {
      expect(await takeAs(someWorker())).toMatchObject({ id: job.id });
      await lapseHeartbeat(database, job.id);
      await supervise();
    }
    expect(await stateOfJob(job)).toBe('failed');
    expect((await boss.fetch(deadJobQueue))[0]?.data).toEqual(job);
  });

  it('a worker that renews the heartbeat keeps its job', async () => {
    const worker = someWorker();
    const job = await submitted();
    const taken = await takeAs(worker);
    await lapseHeartbeat(database, job.id);
    await boss.touch(jobQueue, taken!);
    await supervise();
    expect(await row(job)).toMatchObject({ state: 'running', workerId: worker.id });
  });
});

it('runs, workers and expired counts are swept away after an hour, submissions never', async () => {
  const { store } = someWorker();
  const longAgo = new Date(Date.now() - 3_700_000);
  const source = new Uint8Array();
  const common = { accountId, kata: 'logical-clocks', language: 'typescript', source };
  await database.run.create({ data: { ...common, createdAt: longAgo } });
  const kept = await database.run.create({ data: common });
  await database.submission.create({ data: { ...common, attemptId, createdAt: longAgo } });
  await database.worker.create({ data: { id: randomUUID(), seenAt: longAgo } });
  await database.$executeRaw`insert into "RateLimit" values ('old', 1, ${longAgo.getTime()}), ('new', 1, ${Date.now()})`;
  await store.sweep();
  expect(await database.$queryRaw`select key from "RateLimit"`).toEqual([{ key: 'new' }]);
  expect(await database.run.findMany({ select: { id: true } })).toEqual([{ id: kept.id }]);
  expect(await database.submission.count()).toBe(1);
  expect(await database.worker.count()).toBe(0);
});

it('a worker’s row shows its state, from its first heartbeat to its end', async () => {
  const id = randomUUID();
  const heartbeat = createHeartbeat(database, id, { languages: () => ['go'], isAlone: false });
  const seen = () => database.worker.findUnique({ where: { id } });
  await heartbeat.beat();
  const first = await seen();
  expect(first).toMatchObject({ warm: false, walls: [], languages: ['go'] });
  const walls = [{ name: 'network namespace', holds: false, note: 'the kernel does not allow one' }];
  heartbeat.describe({ warm: true, walls });
  await heartbeat.beat();
  expect(await seen()).toMatchObject({ warm: true, walls, startedAt: first!.startedAt });
  await heartbeat.end();
  expect(await seen()).toBeNull();
});
