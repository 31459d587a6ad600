/** How much one account may write in a day, so that nobody fills the disk. */
import { dayMs } from '#contract/time-units.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { inWords, tryAgainIn } from './in-words.ts';
import { limits } from './limits.ts';

type Transaction = Prisma.TransactionClient;

const mebibyte = 1024 * 1024;

/**
 * Covers drafts, submitted code and prose, and verdicts. A long solution of 10 KB, saved every four seconds around the
 * clock, stays below this. Every save counts in full, because PostgreSQL rewrites the whole draft even if it replaces
 * the previous one.
 */
export const dailyBytes = 256 * mebibyte;

export const quotaExceeded = `You’ve exceeded your account’s limit of ${dailyBytes / mebibyte} MiB of saved work per day.`;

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

/** The account's quota at time `at`. */
export async function selectQuota(transaction: Transaction, accountId: string, at: Date): Promise<Quota> {
  const [use] = await transaction.$queryRaw<{ dayFrom: Date | null; bytes: number }[]>(selectUse(accountId, at));
  if (use === undefined || use.bytes < dailyBytes) return { kind: 'left' };
  return { kind: 'used-up', renewsInMs: (use.dayFrom ?? at).getTime() + dayMs - at.getTime() };
}

/** Why the account may not submit or run anything now; null if it may. Submissions at a deadline skip this check. */
export async function quotaRefusal(transaction: Transaction, accountId: string, at: Date): Promise<string | null> {
  const quota = await selectQuota(transaction, accountId, at);
  if (quota.kind === 'left') return null;
  return `${quotaExceeded} Your work is kept here. ${tryAgainIn(quota.renewsInMs)}. If time runs out, your last draft will still be submitted.`;
}

export interface DraftSize {
  accountId: string;
  bytes: number;
  savedAt: Date;
  /** The deadline may submit this draft, so it is always accepted. */
  isLast?: boolean;
}

export type Admission =
  /** `newestAlone`: the quota is used up, so the draft replaces the previous one. */
  { kind: 'admitted'; newestAlone: boolean } | { kind: 'refused'; message: string };

/**
 * Counts a draft that is about to be written. Once the quota is used up, the newest draft is still kept, but not at
 * every pause in typing.
 */
export async function admitDraft(
  transaction: Transaction,
  { accountId, bytes, savedAt, isLast = false }: DraftSize,
): Promise<Admission> {
  const quota = await selectQuota(transaction, accountId, savedAt);
  if (quota.kind === 'used-up' && !isLast && (await limits.draftsOverQuota.take(accountId)).kind === 'exceeded')
    return {
      kind: 'refused',
      message: `${quotaExceeded} For the next ${inWords(quota.renewsInMs)}, your changes will be saved once a minute.`,
    };
  await transaction.$executeRaw(
    countDrafts(Prisma.sql`select ${accountId}::uuid, ${savedAt}::timestamptz, ${bytes}::int`),
  );
  return { kind: 'admitted', newestAlone: quota.kind === 'used-up' };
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
