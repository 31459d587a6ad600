/** A database that 0bcd02d5 has migrated, and work that is written to it as that release did. */
import { randomUUID } from 'node:crypto';
import { PrismaPg } from '@prisma/adapter-pg';
import { minuteMs } from '#contract/time-units.ts';
import { PrismaClient } from '#prisma/generated/client.ts';
import { scratchDatabase } from '#prisma/testing/scratch.ts';
import { query } from '#prisma/testing/tables.ts';
import { timesMigration } from '../gate.ts';

export const setZone = (url: string, zone: string): Promise<unknown> =>
  query(url, `alter database ${new URL(url).pathname.slice(1)} set timezone = '${zone}'`);

/** It has today's tables, so that today's client can write to them. */
export async function undecidedDatabase(zone: string): Promise<string> {
  const url = await scratchDatabase('migrated');
  await query(url, `delete from _prisma_migrations where migration_name = '${timesMigration}'`);
  await setZone(url, zone);
  return url;
}

export function idAt(at: Date): string {
  const time = at.getTime().toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`;
}

/** Prisma's adapter, with none of our settings. */
export async function asOldSite<T>(url: string, work: (database: PrismaClient) => Promise<T>): Promise<T> {
  const database = new PrismaClient({ adapter: new PrismaPg({ connectionString: url, max: 1 }) });
  return work(database).finally(() => database.$disconnect());
}

type Work = Record<'signedUp' | 'started' | 'saved' | 'submitted' | 'deadline' | 'tokenEnds', Date>;

/** Someone signs up at `moment`, makes a token for half a year, and works on an attempt that stays open. */
export async function addWork(database: PrismaClient, moment: string): Promise<Work> {
  const after = (minutes: number): Date => new Date(Date.parse(moment) + minutes * minuteMs);
  const work = {
    signedUp: after(0),
    started: after(2),
    saved: after(10),
    submitted: after(20),
    deadline: after(32),
    tokenEnds: after(180 * 24 * 60),
  };
  const accountId = idAt(work.signedUp);
  const attemptId = idAt(work.started);
  await database.$executeRaw`
    with account as (
      insert into "Account" (id, email, name, "createdAt") values (${accountId}::uuid, ${moment}, '', ${work.signedUp})
    ), token as (
      insert into "PersonalToken" (id, "accountId", name, scope, "tokenHash", "createdAt", "expiresAt")
      values (${accountId}::uuid, ${accountId}::uuid, '', 'read', ${Buffer.from(moment)}, ${work.signedUp}, ${work.tokenEnds})
    ), attempt as (
      insert into "Attempt" (id, "accountId", kata, mode, number, "contentHash", "startedAt", "deadlineAt")
      values (${attemptId}::uuid, ${accountId}::uuid, 'raft-election', 'timed', 1, '', ${work.started}, ${work.deadline})
    ), draft as (
      insert into "Draft" ("attemptId", revision, tab, source, "savedAt")
      values (${attemptId}::uuid, 1, gen_random_uuid(), '', ${work.saved})
    )
    insert into "Submission" (id, "accountId", "attemptId", kata, language, source, "createdAt")
    values (${idAt(work.submitted)}::uuid, ${accountId}::uuid, ${attemptId}::uuid, 'raft-election', 'go', '', ${work.submitted})`;
  return work;
}

export const writeWork = (url: string, moment: string): Promise<Work> =>
  asOldSite(url, (database) => addWork(database, moment));

/** In the true order of signing up. */
export const readWork = (url: string): Promise<Work[]> =>
  query(
    url,
    `select account."createdAt" as "signedUp", "startedAt" as started, "savedAt" as saved,
      submission."createdAt" as submitted, "deadlineAt" as deadline, "expiresAt" as "tokenEnds"
    from "Attempt" attempt join "PersonalToken" using ("accountId") join "Submission" submission using ("accountId")
    join "Account" account on account.id = "accountId" join "Draft" draft on draft."attemptId" = attempt.id
    order by account.id`,
  );
