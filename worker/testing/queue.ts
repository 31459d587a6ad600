/** A real queue, and learners who send jobs to it. */
import { randomUUID } from 'node:crypto';
import { PgBoss } from 'pg-boss';
import { beforeEach } from 'vitest';
import { jobQueue, type Job } from '#contract/job/queue.ts';
import { createPrisma, type Database } from '#prisma/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { withTestDatabase } from '#prisma/testing/database.ts';
import { takeTurn, type Whose } from '../jobs/job-store.ts';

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
export const take = (whose: Whose = 'anybody') => takeTurn(whose, { database, workerId });
