/** Looks at the queue, and tampers with it, for tests that need more than pg-boss's API. */
import { jobQueue } from '#contract/job/queue.ts';
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';

/** Moves a job's last heartbeat a minute into the past, and makes pg-boss's next look at the heartbeats due. */
export async function lapseHeartbeat(database: PrismaClient, id: string): Promise<void> {
  await database.$executeRaw`update pgboss.job set heartbeat_on = heartbeat_on - interval '1 minute' where id = ${id}::uuid`;
  await database.$executeRaw`update pgboss.queue set monitor_on = null, monitor_claim_on = null`;
}

export const jobsIn = (database: PrismaClient): Promise<{ id: string; data: unknown; state: string }[]> =>
  database.$queryRaw`select id, data, state::text from pgboss.job where name = ${jobQueue} order by id`;

export async function emptyQueue(database: PrismaClient): Promise<void> {
  await database.$executeRaw`delete from pgboss.job`;
}

/** Makes every new job fail with `refuse_all` while `work` runs. */
export async function whileRefusingJobs(database: PrismaClient, work: () => Promise<unknown>): Promise<void> {
  await database.$executeRaw`alter table pgboss.job_common add constraint refuse_all check (name = '') not valid`;
  try {
    await work();
  } finally {
    await database.$executeRaw`alter table pgboss.job_common drop constraint refuse_all`;
  }
}

export const backdateJob = (database: PrismaClient, id: string, ms: number): Promise<number> =>
  database.$executeRaw`update pgboss.job set created_on = now() - ${ms}::int * interval '1 ms' where id = ${id}::uuid`;

/** A negative `ms` stops the job's time from counting for that long. */
export const backdateStart = (database: PrismaClient, id: string, ms: number): Promise<number> =>
  database.$executeRaw`update pgboss.job set started_on = now() - ${ms}::int * interval '1 ms' where id = ${id}::uuid`;

/** Gives submissions the priorities and keys of a worker of 987528bb4, whose lanes had no groups. */
export async function sortAsEarlierRelease(
  database: PrismaClient,
  ids: { inLane: string[]; parked: string[] },
): Promise<void> {
  const key = Prisma.sql`'submission:common:' || (extract(epoch from created_on) * 1000000)::bigint`;
  await database.$executeRaw`update pgboss.job set priority = -1, singleton_key = ${key} where id = any(${ids.inLane}::uuid[])`;
  await database.$executeRaw`
    update pgboss.job set priority = -2, singleton_key = gen_random_uuid() || ':' || ${key} where id = any(${ids.parked}::uuid[])`;
}

export const markCompleted = (database: PrismaClient, id: string): Promise<number> =>
  database.$executeRaw`update pgboss.job set state = 'completed', completed_on = now() where id = ${id}::uuid`;

/** Adds a job that waited two seconds, and whose second try took five. */
export const addRetriedJob = (database: PrismaClient, id: string): Promise<number> => database.$executeRaw`
  insert into pgboss.job (id, name, state, retry_count, created_on, started_on, completed_on)
  values (${id}::uuid, ${jobQueue}, 'completed', 1, now() - interval '7 s', now() - interval '5 s', now())`;

/** Adds a job that no worker takes for a day. */
export const addHeldJob = (database: PrismaClient, id: string): Promise<number> => database.$executeRaw`
  insert into pgboss.job (id, name, start_after) values (${id}::uuid, ${jobQueue}, now() + interval '1 day')`;

// Plain SQL, for the tests of backups and upgrades, which have no Prisma client.
export const addingJob = `insert into pgboss.job (name, data) values ('${jobQueue}', '{"kind": "submission"}')`;
export const waitingJobs = `select id, name, data, start_after from pgboss.job where state = 'created' order by id`;
export const shiftingVersion = (by: number): string => `update pgboss.version set version = version + ${by}`;
