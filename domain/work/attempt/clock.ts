/** Moves an attempt's deadline: when its task arrives, and when an instructor grants minutes. */
import { jobChannel, pagesChannel } from '#contract/job/queue.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { now } from '#domain/clock.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import type { Viewer } from '../access/reader.ts';
import type { AttemptDetail } from './detail.ts';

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
 * The statement behind every grant. It locks, extends, logs and notifies, so a grant to a whole hall needs no
 * transaction around it, in which a stalled site could hold everybody's attempt.
 *
 * Returns how many attempts it extended. `locked` is a query for the `id` of open, timed attempts. They must be locked,
 * so that no grant lands after the worker has ended its attempt. An exam's deadline does not follow from its limit, so
 * this adds to the deadline.
 */
export async function addMinutes(
  transaction: Prisma.TransactionClient,
  locked: Prisma.Sql,
  { minutes, by, at, cohort, key }: Addition,
): Promise<number> {
  const [{ count }] = await transaction.$queryRaw<[{ count: number }]>`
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

/**
 * Starts the clock when the site first delivers the task, so that a slow page costs the learner no time. Until then, the
 * attempt has the times of its Start, and so ends even if no page ever follows. Any work in it shows that the learner had
 * the task already, and leaves the clock as it is. A page calls this last, and gets the attempt with its final times.
 */
export async function startClock(viewer: Viewer, attempt: AttemptDetail): Promise<AttemptDetail> {
  if (!attempt.awaitsTask) return attempt;
  const { id } = attempt;
  const at = now();
  const [times] = await viewer.select<Pick<AttemptDetail, 'startedAt' | 'deadlineAt'>[]>`
    with waiting as (
      select "startedAt" as pressed, "leewayMs" * interval '1 ms' as leeway, case
        when "leewayMs" is null or "endedAt" is not null or ${at}::timestamptz not between "startedAt" and "deadlineAt"
          or exists (select from "Draft" where "attemptId" = own.id)
          or exists (select from "SpareDraft" where "attemptId" = own.id)
          or exists (select from "Submission" where "attemptId" = own.id)
          or exists (select from "HintUse" where "attemptId" = own.id)
        then interval '0' else ${at}::timestamptz - "startedAt" end as waited
      from "Attempt" as own where id = ${id}::uuid and "accountId" = ${viewer.id}::uuid for no key update
    ), extra as (
      -- Extra time is a grant that is dated at the start.
      update "Grant" set "grantedAt" = pressed + waited from waiting
      where "attemptId" = ${id}::uuid and "grantedAt" = pressed
    )
    update "Attempt" set "leewayMs" = null, "startedAt" = pressed + waited,
      "deadlineAt" = "deadlineAt" + least(waited, leeway),
      "standardDeadlineAt" = case when "standardDeadlineAt" is not null
        then least("standardDeadlineAt" + waited, "deadlineAt" + least(waited, leeway)) end
    from waiting where id = ${id}::uuid
    returning "startedAt", "deadlineAt", pg_notify(${pagesChannel}, ${JSON.stringify({ kind: 'attempt', id })})::text`;
  const { startedAt, deadlineAt } = times ?? attempt;
  return { ...attempt, startedAt, deadlineAt, awaitsTask: false, serverNow: now() };
}

/** What decides who may grant minutes to an attempt. It shows none of the work. */
export type Grantee = Pick<Attempt, 'id' | 'accountId' | 'examCohortId' | 'sitting'>;

/** A grant needs no consent, so any viewer finds any attempt. */
export const selectGrantee = ({ database }: Viewer, id: string): Promise<Grantee | null> =>
  database.attempt.findUnique({
    where: { id },
    select: { id: true, accountId: true, examCohortId: true, sitting: true },
  });
