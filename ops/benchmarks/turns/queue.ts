/** Sends jobs without a site. */
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { PgBoss } from 'pg-boss';
import { jobQueue } from '#contract/job/queue.ts';
import type { Language } from '#contract/language/languages.ts';
import { encodeText } from '#contract/text/codec.ts';
import type { Database } from '#prisma/client.ts';

export interface Queue {
  database: Database;
  boss: PgBoss;
}

export async function withQueue<T>(
  { database, databaseUrl }: { database: Database; databaseUrl: string },
  action: (queue: Queue) => Promise<T>,
): Promise<T> {
  const onlySends = { max: 1, migrate: false, schedule: false, supervise: false };
  const boss = await new PgBoss({ connectionString: databaseUrl, ...onlySends }).start();
  return action({ database, boss }).finally(() => boss.stop({ graceful: false }));
}

export interface Burst {
  learners: number;
  jobsEach?: number;
  language?: Language;
  /** The cohort that the learners join. Default: none. */
  cohortId?: string;
}

/** Queues empty submissions from new learners, all at once, as a deadline does. */
export async function sendBurst({ database, boss }: Queue, burst: Burst): Promise<void> {
  const { learners, jobsEach = 1, language = 'typescript', cohortId = null } = burst;
  const submissions = await database.$queryRaw<{ id: string }[]>`
    with account as (
      insert into "Account" (id, name, email)
      select gen_random_uuid(), 'Somebody', gen_random_uuid() || '@example.test' from generate_series(1, ${learners}::int)
      returning id
    ), membership as (
      insert into "Membership" ("cohortId", "accountId", role)
      select cohort.id, account.id, 'learner' from account, "Cohort" as cohort where cohort.id = ${cohortId}::uuid
    ), attempt as (
      insert into "Attempt" (id, "accountId", kata, mode, number, "startedAt", "contentHash")
      select gen_random_uuid(), id, 'logical-clocks', 'practice', 1, now(), '' from account returning *
    )
    insert into "Submission" (id, "accountId", "attemptId", kata, language, source)
    select gen_random_uuid(), "accountId", id, kata, ${language}, '' from attempt, generate_series(1, ${jobsEach}::int)
    returning id`;
  const jobs = submissions.map(({ id }) => ({ id, data: { kind: 'submission', id } }));
  await boss.insert(jobQueue, jobs);
}

let sources = 0;
/** Submits each of these as a new account, and returns the ids. Every source is unique. */
export async function submit({ database, boss }: Queue, kata: string, texts: readonly string[]): Promise<string[]> {
  // Imported late: it needs the generated client.
  const { tell } = await import('#domain/queue.ts');
  const account = { id: randomUUID(), email: `${randomUUID()}@example.test`, name: 'Somebody', passwordHash: '' };
  const { id: accountId } = await database.account.create({ data: account });
  const attempt = { accountId, kata, mode: 'practice', number: 1, startedAt: new Date(), contentHash: '' } as const;
  const { id: attemptId } = await database.attempt.create({ data: attempt });
  const ids: string[] = [];
  for (const text of texts) {
    const source = encodeText(`${text}\n// ${(sources += 1)}`);
    const { id } = await database.submission.create({
      data: { accountId, attemptId, kata, language: 'typescript', source },
    });
    await boss.send(jobQueue, { kind: 'submission', id }, { id });
    await tell(database, { kind: 'submission', id });
    ids.push(id);
  }
  return ids;
}

export const isDone = async ({ database }: Queue, id: string): Promise<boolean> =>
  (await database.submission.findUniqueOrThrow({ where: { id }, select: { state: true } })).state === 'done';

/** Empties the queue, and waits for those of the submissions that are being judged, which end by themselves. */
export async function abandon({ database, boss }: Queue, ids: string[]): Promise<void> {
  const id = { in: ids };
  await database.submission.updateMany({ where: { id, state: 'queued' }, data: { state: 'done' } });
  await boss.deleteQueuedJobs(jobQueue);
  while ((await database.submission.count({ where: { id, state: 'running' } })) > 0) await pause(100);
}
