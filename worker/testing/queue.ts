/** A real queue, and learners who send jobs to it. */
import { randomUUID } from 'node:crypto';
import { PgBoss } from 'pg-boss';
import { beforeEach } from 'vitest';
import { jobQueue, type Job } from '#contract/job/queue.ts';
import { internalErrorReport } from '#contract/verdict/internal-error.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { takeTurn, type Whose } from '#domain/work/judging/take-turn.ts';
import { createPrisma, type Database } from '#prisma/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { withTestDatabase } from '#prisma/testing/database.ts';

export let database: Database;
export let boss: PgBoss;

/** Gives the file a database, and each of its tests an empty queue. */
export function withTestQueue(): void {
  withTestDatabase({
    async begun(databaseUrl) {
      database = createPrisma(databaseUrl, 'worker');
      boss = new PgBoss({ connectionString: databaseUrl, max: 2, migrate: false, schedule: false, supervise: false });
      await boss.start();
    },
    async ending() {
      await boss.stop({ graceful: false });
      await database.$disconnect();
    },
  });

  beforeEach(async () => {
    await boss.deleteAllJobs(jobQueue);
    await database.judgingClock.deleteMany();
    await database.judgingGroup.deleteMany();
  });
}

export interface Learner {
  name: string;
  accountId: string;
  attemptId: string;
}
/** Each job's owner, by job id. */
export const owners = new Map<string, string>();

export async function learner(name: string): Promise<Learner> {
  const data = { name, email: `${randomUUID()}@example.test`, passwordHash: '' };
  const { id: accountId } = await database.account.create({ data });
  return { name, accountId, attemptId: (await someAttempt(database, accountId)).id };
}

export const cohort = async (): Promise<string> =>
  (await database.cohort.create({ data: { name: 'Autumn', joinCode: randomUUID() } })).id;

export async function member(name: string, cohortId: string): Promise<Learner> {
  const one = await learner(name);
  await database.membership.create({ data: { cohortId, accountId: one.accountId, role: 'learner' } });
  return one;
}

/** A learner in a timed attempt. `leftMs` is the time until the deadline. */
export async function timed(name: string, over = {}, leftMs = 600_000): Promise<Learner> {
  const one = await learner(name);
  const data = { mode: 'timed' as const, limitSeconds: 1200, deadlineAt: new Date(Date.now() + leftMs), ...over };
  await database.attempt.update({ where: { id: one.attemptId }, data });
  return one;
}

export const examinee = (name: string, examCohortId: string, over = {}): Promise<Learner> =>
  timed(name, { examCohortId, assignment: 'logical-clocks', sitting: 1, sessionId: randomUUID(), ...over });

export async function send({ name, accountId, attemptId }: Learner, kind: Job['kind'] = 'submission'): Promise<string> {
  const data = { accountId, kata: 'logical-clocks', language: 'typescript', source: new Uint8Array() };
  const { id } = await (kind === 'submission'
    ? database.submission.create({ data: { ...data, attemptId } })
    : database.run.create({ data }));
  await boss.send(jobQueue, { kind, id }, { id });
  owners.set(id, name);
  return id;
}

export async function flood(who: Learner, jobs: number): Promise<void> {
  for (let job = 0; job < jobs; job += 1) await send(who);
}

export const workerId = randomUUID();
export const take = (whose: Whose = 'anybody') =>
  takeTurn(whose, { reader: unrestricted(database, 'worker'), workerId });

/** Returns the owners of the next jobs. Each job finishes before the next starts, unless it is `kept`. */
export async function next(count: number, { kept = false } = {}): Promise<(string | undefined)[]> {
  const names = [];
  for (let turn = 0; turn < count; turn += 1) {
    const job = await take();
    names.push(job === null ? undefined : owners.get(job.id));
    if (job !== null && !kept) await boss.complete(jobQueue, job);
  }
  return names;
}

/** Charges a learner as if one of their jobs had taken this long. */
export async function spend({ accountId }: Learner, cpuMs: number): Promise<void> {
  const run = await database.run.create({
    data: { accountId, kata: 'logical-clocks', language: 'typescript', source: new Uint8Array() },
  });
  const report = internalErrorReport({ id: run.id, kata: run.kata });
  await createJobStore(unrestricted(database, 'worker'), randomUUID()).finish(
    { kind: 'run', id: run.id, report },
    cpuMs,
  );
}
