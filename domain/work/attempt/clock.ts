/**
 * The statement behind every grant. It locks, extends, logs and notifies, so a grant to a whole hall needs no
 * transaction around it, in which a stalled site could hold everybody's attempt.
 */
import { jobChannel } from '#contract/job/queue.ts';
import type { Reading } from '#domain/bulk-sql.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { Prisma } from '#prisma/generated/client.ts';

export interface Addition {
  minutes: number;
  by: string;
  at: Date;
  /** The cohort whose log gets the entries. */
  cohort: string | undefined;
  /** Names the request. It decides the grants' ids, so a repeated request adds nothing. */
  key: string;
}

const kind: ChangeOf['kind'] = 'minutes-granted';

export const grantId = (key: string, attempt: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`left(encode(sha256(uuid_send(${key}::uuid) || uuid_send(${attempt})), 'hex'), 32)::uuid`;

/** The log is ordered by its ids, which are version 7 UUIDs (RFC 9562). Only PostgreSQL 18 can make its own. */
const changeId = (): Prisma.Sql =>
  Prisma.sql`(lpad(to_hex(${Date.now()}::bigint), 12, '0') || '7' || substr(gen_random_uuid()::text, 16))::uuid`;

/**
 * Returns how many attempts it extended. `locked` is a query for the `id` of open, timed attempts. They must be locked,
 * so that no grant lands after the worker has ended its attempt. An exam's deadline does not follow from its limit, so
 * this adds to the deadline.
 */
export async function addMinutes(
  database: Reading,
  locked: Prisma.Sql,
  { minutes, by, at, cohort, key }: Addition,
): Promise<number> {
  const [{ count }] = await database.$queryRaw<[{ count: number }]>`
    with locked as materialized (${locked}), granted as (
      insert into "Grant" (id, "attemptId", minutes, "grantedById", "grantedAt")
      select ${grantId(key, Prisma.sql`id`)}, id, ${minutes}::int, ${by}::uuid, ${at}::timestamptz from locked
      on conflict do nothing returning "attemptId", minutes * interval '1 minute' as added
    ), extended as (
      update "Attempt" set "deadlineAt" = "deadlineAt" + added,
        -- If the standard's clock has run out before the exam's, an ordinary attempt would have ended by now.
        "standardDeadlineAt" = case when "standardDeadlineAt" < least("deadlineAt", ${at}::timestamptz)
          then "standardDeadlineAt" else "standardDeadlineAt" + added end
      from granted where id = "attemptId"
      returning id, "accountId", kata, "examCohortId", assignment, ${telling('attempt', Prisma.sql`id`)}
    ), logged as (
      insert into "Change" (id, at, "byId", "byName", "cohortId", "aboutId", "aboutName", kind, detail)
      select ${changeId()}, ${at}::timestamptz, ${by}::uuid, (select name from "Account" where id = ${by}::uuid),
        ${cohort ?? null}::uuid, "accountId", (select name from "Account" where id = "accountId"),
        ${kind}::text, jsonb_strip_nulls(jsonb_build_object('kata', kata, 'attempt', id, 'minutes', ${minutes}::int,
          'title', (select title from "Assignment" exam where (exam."cohortId", exam.id) = ("examCohortId", assignment))))
      from extended
      -- PostgreSQL delivers a transaction's equal notifications once.
      returning case when "cohortId" is not null then ${telling('cohort', Prisma.sql`"cohortId"`)} end
    )
    select count(*)::int from logged`;
  return count;
}

const telling = (about: 'attempt' | 'cohort', id: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`pg_notify(${jobChannel}, json_build_object('kind', ${about}::text, 'id', ${id})::text)::text`;
