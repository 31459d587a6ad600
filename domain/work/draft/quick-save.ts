/**
 * The usual save, in one statement: new text in an attempt, on top of its newest revision. The process caches the end of
 * each attempt's history, so that a save need not read it.
 */
import { graceMs } from '#contract/attempt/attempt.ts';
import { draftBytes, holdsSame, type NewDraft } from '#domain/attempt/stored-draft.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Viewer } from '../access/reader.ts';
import { sessionHolds, type SessionClaim } from '../access/session.ts';
import { countDrafts, hasQuotaLeft } from '../attempt/quota.ts';
import { keepingReplaced } from '../attempt/spare-drafts.ts';
import { keptPerMinute, planMerge, type AttemptFacts, type Revision } from './revisions.ts';

/** Only a guess, which the save's statement checks. */
interface Head {
  attempt: AttemptFacts;
  last: Revision;
  before: Revision | undefined;
  /** When the last `keptPerMinute` revisions were saved, newest first. */
  savedAts: Date[];
}

/** Two generations make a cheap cache of recent heads: when the young one is full, it replaces the old one. */
const generationBytes = 32 * 1024 * 1024;
const overheadBytes = 2048;
let young = new Map<string, Head>();
let old = new Map<string, Head>();
let youngBytes = 0;

const cachedBytes = (head: Head | undefined): number =>
  head === undefined ? 0 : overheadBytes + draftBytes(head.last) + (head.before ? draftBytes(head.before) : 0);

function rememberHead(id: string, head: Head): void {
  youngBytes += cachedBytes(head) - cachedBytes(young.get(id));
  young.set(id, head);
  if (youngBytes > generationBytes) {
    old = young;
    young = new Map();
    youngBytes = 0;
  }
}

function forgetHead(id: string): void {
  youngBytes -= cachedBytes(young.get(id));
  young.delete(id);
  old.delete(id);
}

/** The head at `revision`. It takes a statement if another process saved that. Null if the history ends elsewhere. */
async function selectHead({ database, id: accountId }: Viewer, id: string, revision: number): Promise<Head | null> {
  const known = young.get(id) ?? old.get(id);
  if (known?.last.revision === revision) return known;
  const [row, before] = await database.$queryRaw<(AttemptFacts & Revision & Pick<Head, 'savedAts'>)[]>`
    select kata, contract, replace(mode::text, '-', '_') as mode, "startedAt", "deadlineAt",
      revision, tab, language, source, prose, "savedAt", "unsavedMs",
      array(select "savedAt" from "Draft" where "attemptId" = "Attempt".id
        order by revision desc limit ${keptPerMinute}) as "savedAts"
    from "Attempt" join "Draft" on "attemptId" = id
    where id = ${id}::uuid and "accountId" = ${accountId}::uuid order by revision desc limit 2`;
  if (row?.revision !== revision) return null;
  const { kata, contract, mode, startedAt, deadlineAt, savedAts, ...last } = row;
  return { attempt: { kata, contract, mode, startedAt, deadlineAt }, last, before, savedAts };
}

/** Whether the save replaces the last revision. Only the database knows whether that was submitted since. */
interface Merging {
  ifSubmitted: boolean;
  otherwise: boolean;
  unsavedMs: number;
}

type NextRevision = NewDraft & { revision: number };

export interface QuickSave {
  session: SessionClaim;
  attemptId: string;
  /** Null before the first revision. */
  head: Head | null;
  next: NextRevision;
  merging: Merging;
}

export type Written = AttemptFacts & { replaced: boolean };

/** Null if `next` is not the usual case. `viewer` is the session's account. */
export async function planQuickSave(
  viewer: Viewer,
  session: SessionClaim,
  attemptId: string,
  next: NextRevision,
): Promise<QuickSave | null> {
  const first = {
    session,
    attemptId,
    next,
    head: null,
    merging: { ifSubmitted: false, otherwise: false, unsavedMs: 0 },
  };
  if (next.revision === 1) return first;
  const head = await selectHead(viewer, attemptId, next.revision - 1);
  if (head === null || holdsSame(head.last, next)) return null;
  const { replacesIf, unsavedMs } = await planMerge(viewer.database, head.attempt, head.last, head.before, next);
  const fullSince = head.savedAts[keptPerMinute - 1] ?? null;
  const ifSubmitted = replacesIf({ fullSince, lastSubmissionAt: head.last.savedAt });
  const otherwise = replacesIf({ fullSince, lastSubmissionAt: null });
  return { ...first, head, merging: { ifSubmitted, otherwise, unsavedMs } };
}

/** Caches the head once `next` has replaced the last revision or followed it. `written` is null if it has done neither. */
export function noteQuickSave({ attemptId, head, next, merging }: QuickSave, written: Written | null): void {
  if (written === null) return forgetHead(attemptId);
  const { replaced, ...attempt } = written;
  const last = replaced ? { ...next, unsavedMs: merging.unsavedMs } : next;
  const savedAts = [next.savedAt, ...(head?.savedAts.slice(replaced ? 1 : 0) ?? [])].slice(0, keptPerMinute);
  rememberHead(attemptId, { attempt, last, before: replaced ? head?.before : head?.last, savedAts });
}

const saveRecord = ({ session, attemptId, head, next, merging }: QuickSave, place: number) => ({
  ...next,
  place,
  attemptId,
  source: Buffer.from(next.source).toString('base64'),
  prose: next.prose && Buffer.from(next.prose).toString('base64'),
  bytes: draftBytes(next),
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
 * Returns a `Written` with its `place` for each save that is still the usual case, and only for each account's first. Unless
 * it `waits`, which is for a single save, it also leaves out any whose rows are locked.
 *
 * A statement reads the database as it was when the statement began, even after waiting for a lock. Two things make up
 * for that. PostgreSQL checks the locked attempt again, so an end, a grant or an admission is seen. And every save,
 * quick or not, writes its account's "QuotaUse" row, so `counted` finds nothing if another save has come between.
 */
export const writingSaves = (saves: readonly QuickSave[], waits: boolean): Prisma.Sql => Prisma.sql`
  with given as materialized (
    select distinct on ("accountId") * from json_to_recordset(${JSON.stringify(saves.map(saveRecord))}::json) as save(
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
        -- A timely save that finds its attempt expired must also be submitted, which the save under a lock does.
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
