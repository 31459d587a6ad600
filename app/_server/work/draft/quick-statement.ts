/** The statement behind quick saves. It writes each one that is still the usual case, and leaves the others out. */
import { graceMs } from '#contract/attempt/attempt.ts';
import { sizeOf } from '#domain/attempt/stored-draft.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import { countDrafts, hasQuotaLeft } from '#domain/work/attempt/quota.ts';
import { keepingReplaced } from '#domain/work/attempt/spare-drafts.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import type { Head } from './heads.ts';
import type { AttemptFacts, Revision } from './revisions.ts';

/** Whether the save replaces the last revision. Only the database knows whether that was submitted since. */
export interface Merging {
  ifSubmitted: boolean;
  otherwise: boolean;
  unsavedMs: number;
}

export interface QuickSave {
  session: Session;
  attemptId: string;
  /** Null before the first revision. */
  head: Head | null;
  next: Revision;
  merging: Merging;
}

export type Written = AttemptFacts & { replaced: boolean };

/**
 * Gives null for each save that it did not write. Unless it `waits`, which is for a single save, it leaves out any whose
 * rows are locked. It also leaves out all but the first of each account.
 */
export async function writeSaves(saves: readonly QuickSave[], waits: boolean): Promise<(Written | null)[]> {
  const { rows } = await database().$send<Written & { place: number }>(statement(saves, waits));
  const written = new Map(rows.map(({ place, ...row }) => [place, row]));
  return saves.map((_save, place) => written.get(place) ?? null);
}

const recordOf = ({ session, attemptId, head, next, merging }: QuickSave, place: number) => ({
  ...next,
  place,
  attemptId,
  source: Buffer.from(next.source).toString('base64'),
  prose: next.prose && Buffer.from(next.prose).toString('base64'),
  bytes: sizeOf(next),
  sessionId: session.id,
  accountId: session.accountId,
  version: session.version,
  lastSavedAt: head?.last.savedAt,
  knownDeadlineAt: head?.attempt.deadlineAt,
  ifSubmitted: merging.ifSubmitted,
  otherwise: merging.otherwise,
  mergedUnsavedMs: merging.unsavedMs,
});

const givenSession = {
  id: Prisma.sql`given."sessionId"`,
  accountId: Prisma.sql`given."accountId"`,
  version: Prisma.sql`given.version`,
};

const waiting = Prisma.sql`for update of own`;
const withoutWaiting = Prisma.sql`
  and exists (select from "QuotaUse" where "accountId" = given."accountId" for no key update skip locked)
  for update of own skip locked`;

/**
 * A statement reads the database as it was when the statement began, even after waiting for a lock. Two things make up
 * for that. PostgreSQL checks the locked attempt again, so an end, a grant or an admission is seen. And every save,
 * quick or not, writes its account's "QuotaUse" row, so `counted` finds nothing if another save has come between.
 */
const statement = (saves: readonly QuickSave[], waits: boolean): Prisma.Sql => Prisma.sql`
  with given as materialized (
    select distinct on ("accountId") * from json_to_recordset(${JSON.stringify(saves.map(recordOf))}::json) as save(
      place int, "attemptId" uuid, revision int, tab uuid, language text, source text, prose text, bytes int,
      "savedAt" timestamptz, "unsavedMs" int, "sessionId" uuid, "accountId" uuid, version int,
      "lastSavedAt" timestamptz, "knownDeadlineAt" timestamptz,
      "ifSubmitted" boolean, otherwise boolean, "mergedUnsavedMs" int)
    order by "accountId", place
  ), usual as materialized (
    select given.*, attempt.* from given
    left join lateral (
      select revision, "savedAt" from "Draft" where "attemptId" = given."attemptId" order by revision desc limit 1
    ) as last on true,
    lateral (
      select kata, contract, replace(mode::text, '-', '_') as mode, "startedAt", "deadlineAt",
        case when exists (select from "Submission" where "attemptId" = given."attemptId" and "createdAt" >= last."savedAt")
          then given."ifSubmitted" else given.otherwise end as replaced
      from "Attempt" as own
      where id = given."attemptId" and "accountId" = given."accountId"
        and coalesce(last.revision, 0) = given.revision - 1
        -- The time too, because a restored backup hands out revisions again.
        and last."savedAt" is not distinct from given."lastSavedAt"
        and (last.revision is null or "deadlineAt" is not distinct from given."knownDeadlineAt")
        and ${sessionHolds(givenSession, Prisma.sql`exam.id = own.id`)}
        and (sitting is null or "sessionId" = given."sessionId")
        and ${hasQuotaLeft(givenSession.accountId, Prisma.sql`given."savedAt"`)}
        and "endedAt" is not distinct from (select "endedAt" from "Attempt" where id = own.id)
        -- A timely save that finds its attempt expired must also be submitted, which save.ts does.
        and ("endedAt" is null or "deadlineAt" < given."savedAt" - ${graceMs}::int * interval '1 ms')
        and ("endedAt" is null or "end" = 'expired' and not exists (
          select from "Attempt" where "accountId" = own."accountId" and kata = own.kata and number > own.number))
        ${waits ? waiting : withoutWaiting}
    ) as attempt
  ), counted as (
    ${countDrafts(Prisma.sql`select "accountId", "savedAt", bytes from usual`)}
    where use.xmin = (select xmin from "QuotaUse" where "accountId" = excluded."accountId")
    returning "accountId"
  ), written as (
    select * from usual where "accountId" = any(array(select * from counted))
  ), spared as (
    ${keepingReplaced(Prisma.sql`select "attemptId", revision - 1 from written where replaced`)}
  ), replacing as (
    update "Draft" as draft set (revision, tab, language, source, prose, "savedAt", "unsavedMs") = (
      written.revision, written.tab, written.language, decode(written.source, 'base64'),
      decode(written.prose, 'base64'), written."savedAt", "mergedUnsavedMs")
    from written
    where replaced and draft."attemptId" = written."attemptId" and draft.revision = written.revision - 1
  ), adding as (
    insert into "Draft" ("attemptId", revision, tab, language, source, prose, "savedAt", "unsavedMs")
    select "attemptId", revision, tab, language, decode(source, 'base64'), decode(prose, 'base64'), "savedAt", "unsavedMs"
    from written where not replaced
  )
  select place, kata, contract, mode, "startedAt", "deadlineAt", replaced from written`;
