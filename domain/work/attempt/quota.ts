/** How much one account may write in a day, so that nobody fills the disk. */
import { dayMs } from '#contract/time-units.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Viewer } from '../access/reader.ts';

/**
 * Covers drafts, submitted code and prose, and verdicts. A long solution of 10 KB, saved every four seconds around the
 * clock, stays below this. Every save counts in full, because PostgreSQL rewrites the whole draft even if it replaces
 * the previous one.
 */
export const dailyBytes = 256 * 2 ** 20;

export type Quota =
  | { kind: 'left' }
  /** `renewsInMs` is an upper bound. */
  | { kind: 'used-up'; renewsInMs: number };

const dayBefore = (at: Date | Prisma.Sql): Prisma.Sql => Prisma.sql`(${at}::timestamptz - interval '24 hours')`;

/**
 * Drafts are counted as they are saved (`QuotaUse`). Submissions and runs are measured in their own tables, because a
 * worker adds the judge's findings later.
 */
const selectUse = (accountId: string | Prisma.Sql, at: Date | Prisma.Sql): Prisma.Sql => Prisma.sql`
  select use."dayFrom", (coalesce(use.bytes, 0)
    + (select coalesce(sum(octet_length(source) + coalesce(pg_column_size(verdict), 0)), 0) from "Submission"
        where "accountId" = account.id and "createdAt" >= coalesce(use."dayFrom", account."dayAgo"))
    + (select coalesce(sum(octet_length(text)), 0) from "Writing"
        where "accountId" = account.id and "createdAt" >= coalesce(use."dayFrom", account."dayAgo"))
    + (select coalesce(sum(octet_length(source) + coalesce(pg_column_size(report), 0)), 0) from "Run"
        where "accountId" = account.id))::float8 as bytes
  from (select ${accountId}::uuid as id, ${dayBefore(at)} as "dayAgo") as account
    left join "QuotaUse" as use on use."accountId" = account.id and use."dayFrom" > account."dayAgo"`;

/** `selectQuota` as an SQL condition, for a statement that checks the quota and does its work in one. */
export const hasQuotaLeft = (accountId: string | Prisma.Sql, at: Date | Prisma.Sql): Prisma.Sql =>
  Prisma.sql`(select bytes from (${selectUse(accountId, at)}) as used) < ${dailyBytes}::float8`;

/** The viewer's quota at time `at`. */
export async function selectQuota({ database, id }: Viewer, at: Date): Promise<Quota> {
  const [use] = await database.$queryRaw<{ dayFrom: Date | null; bytes: number }[]>(selectUse(id, at));
  if (use === undefined || use.bytes < dailyBytes) return { kind: 'left' };
  return { kind: 'used-up', renewsInMs: (use.dayFrom ?? at).getTime() + dayMs - at.getTime() };
}

/**
 * Adds drafts to their accounts' days. `drafts` selects each one's account, time and bytes. Every save must run this,
 * even an empty one: a quick save learns from the row's version that another has come between.
 */
export function countDrafts(drafts: Prisma.Sql): Prisma.Sql {
  const isSameDay = Prisma.sql`use."dayFrom" > ${dayBefore(Prisma.sql`excluded."dayFrom"`)}`;
  return Prisma.sql`
    insert into "QuotaUse" as use ("accountId", "dayFrom", bytes) ${drafts}
    on conflict ("accountId") do update set
      bytes = excluded.bytes + case when ${isSameDay} then use.bytes else 0 end,
      "dayFrom" = case when ${isSameDay} then use."dayFrom" else excluded."dayFrom" end`;
}
