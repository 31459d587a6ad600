/**
 * The usual save, in one statement: new text in an attempt, on top of its newest revision. It refuses nothing. In any
 * other case it writes nothing, and save.ts decides under a lock.
 */
import { graceMs } from '#contract/attempt/attempt.ts';
import { draftLimitBytes, draftSaveSchema } from '#contract/attempt/draft.ts';
import { pagesChannel } from '#contract/job/queue.ts';
import { sizeOf } from '#domain/attempt/stored-draft.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '../database.ts';
import { limits } from '../limit/limits.ts';
import { countDraft, hasQuotaLeft } from '../limit/quota.ts';
import { sessionHolds } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';
import { forgetHead, headAfter, headAt, rememberHead, type Head } from './heads.ts';
import { draftNews, mergerOf, keptPerMinute, type AttemptFacts, type Revision } from './revisions.ts';
import { holdsSame, largestPart, newDraftOf, saved, type Saved } from './table.ts';

/** Whether the save replaces the last revision. Only the database knows whether that was submitted since. */
interface Merging {
  ifSubmitted: boolean;
  otherwise: boolean;
  unsavedMs: number;
}

/** Null if nothing was saved. `savedAt` is the time of the request's arrival. */
export async function quickSave(session: Session, id: string, given: unknown, savedAt: Date): Promise<Saved | null> {
  const { accountId } = session;
  const save = draftSaveSchema.safeParse(given).data;
  if (save === undefined) return null;
  const next = { ...newDraftOf(save, savedAt), revision: save.base + 1 };
  if (largestPart(next) > draftLimitBytes || (await limits.drafts.isUsedUp(accountId))) return null;
  const head = save.base === 0 ? null : await headAt({ id, accountId }, save.base);
  if (save.base > 0 && (head === null || holdsSame(head.last, next))) return null;

  const merging = await mergingOf(head, next);
  const [row] = await database().$queryRaw<(AttemptFacts & { replaced: boolean })[]>(
    statement(session, id, head, next, merging),
  );
  if (row === undefined) {
    forgetHead(id);
    return null;
  }
  // Only now, or a cookie whose session has ended could use up its owner's saves.
  await limits.drafts.take(accountId);
  const { replaced, ...attempt } = row;
  rememberHead(id, headAfter(head, attempt, replaced ? { ...next, unsavedMs: merging.unsavedMs } : next, replaced));
  return saved({ attempt: id, deadlineAt: attempt.deadlineAt }, next);
}

async function mergingOf(head: Head | null, next: Revision & { unsavedMs: number }): Promise<Merging> {
  if (head === null) return { ifSubmitted: false, otherwise: false, unsavedMs: 0 };
  const { replacesIf, unsavedMs } = await mergerOf(head.attempt, head.last, head.before, next);
  const fullSince = head.savedAts[keptPerMinute - 1] ?? null;
  return {
    ifSubmitted: replacesIf({ fullSince, lastSubmissionAt: head.last.savedAt }),
    otherwise: replacesIf({ fullSince, lastSubmissionAt: null }),
    unsavedMs,
  };
}

/**
 * A statement reads the database as it was when the statement began, even after waiting for a lock. Two things make up
 * for that. PostgreSQL checks the locked attempt again, so an end, a grant or an admission is seen. And every save,
 * quick or not, writes its account's "QuotaUse" row, so `counted` finds nothing if another save has come between.
 */
function statement(session: Session, id: string, head: Head | null, next: Revision, merging: Merging): Prisma.Sql {
  const { accountId } = session;
  const isUnchanged =
    head === null
      ? Prisma.sql`not exists (select from last)`
      : // The time too, because a restored backup hands out revisions again.
        Prisma.sql`(${head.last.revision}::int, ${head.last.savedAt}::timestamptz) = (select * from last)
          and "deadlineAt" is not distinct from ${head.attempt.deadlineAt}::timestamptz`;
  return Prisma.sql`
    with given as (
      select ${id}::uuid as "attemptId", ${next.revision}::int as revision, ${next.tab}::uuid as tab,
        ${next.language}::text as language, ${next.source}::bytea as source, ${next.prose}::bytea as prose,
        ${next.savedAt}::timestamptz as "savedAt", ${next.unsavedMs}::int as "unsavedMs"
    ), last as (
      select revision, "savedAt" from "Draft" where "attemptId" = ${id}::uuid order by revision desc limit 1
    ), attempt as (
      select kata, replace(mode::text, '-', '_') as mode, "startedAt", "deadlineAt",
        case when exists (select from "Submission", last where "attemptId" = own.id and "createdAt" >= "savedAt")
          then ${merging.ifSubmitted}::boolean else ${merging.otherwise}::boolean end as replaced
      from "Attempt" as own
      where id = ${id}::uuid and "accountId" = ${accountId}::uuid and ${isUnchanged}
        and ${sessionHolds(session, Prisma.sql`exam.id = own.id`)}
        and (sitting is null or "sessionId" = ${session.id}::uuid)
        and ${hasQuotaLeft(accountId, next.savedAt)}
        and "endedAt" is not distinct from (select "endedAt" from "Attempt" where id = own.id)
        -- A timely save that finds its attempt expired must also be submitted, which save.ts does.
        and ("endedAt" is null or "deadlineAt" < ${new Date(next.savedAt.getTime() - graceMs)}::timestamptz)
        and ("endedAt" is null or "end" = 'expired' and not exists (
          select from "Attempt" where "accountId" = own."accountId" and kata = own.kata and number > own.number))
      for update of own
    ), counted as (
      ${countDraft({ accountId, bytes: sizeOf(next), savedAt: next.savedAt }, Prisma.sql`from attempt`)}
      where use.xmin = (select xmin from "QuotaUse" where "accountId" = ${accountId}::uuid)
      returning true
    ), written as (
      select attempt.* from attempt, counted
    ), replacing as (
      update "Draft" as draft set (revision, tab, language, source, prose, "savedAt", "unsavedMs") =
        (given.revision, given.tab, given.language, given.source, given.prose, given."savedAt", ${merging.unsavedMs}::int)
      from given, written
      where replaced and draft."attemptId" = given."attemptId" and draft.revision = given.revision - 1
    ), adding as (
      insert into "Draft" ("attemptId", revision, tab, language, source, prose, "savedAt", "unsavedMs")
      select given.* from given, written where not replaced
    )
    -- The condition always holds, and makes the notification depend on the row.
    select written.* from written,
      lateral (select pg_notify(${pagesChannel}, ${JSON.stringify(draftNews(id, next))}) where replaced is not null) as told`;
}
