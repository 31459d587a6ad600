/** The texts that await an instructor's review, and those that colleagues have open. A long queue costs no more statements. */
import { holdMs } from '#contract/teaching/review-limits.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { listsSectionSql } from '#domain/cohort/lists-section.ts';
import type { WritingKind } from '#domain/writing/texts.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Viewer } from '../access/reader.ts';
import { belongsToCohort, taughtMemberships } from '../access/reviewers.ts';
import { idList, isVersion } from './versions.ts';

const { sql, empty } = Prisma;

export interface QueueFilter {
  cohort?: string;
  /** As the roster spells it. */
  section?: string;
  kind?: WritingKind;
  incident?: string;
  kata?: string;
}

/**
 * The section of the learner `m`, from the roster's row that `listStudents` picks: an object keeps a key's last
 * value. PostgreSQL builds the object once, whereas a join is slow until a new roster has statistics.
 */
const sectionOfLearner = (viewer: Viewer): Prisma.Sql => sql`((
  select jsonb_object_agg("accountId"::text || "cohortId", section order by "unlistedAt" nulls last, "invitedAt", id)
  from "Invitation" where "accountId" is not null and "cohortId" = any(array(
    select "cohortId" from "Membership" where "accountId" = ${viewer.id}::uuid and role = 'instructor'))
) ->> (m."accountId"::text || m."cohortId"))`;

/**
 * Whether `r`, a return or a self-assessment, ends the wait of `w` in the cohort of `m`, by the rules of
 * content/standing/cohort-count.ts. A test compares the two on random histories.
 */
const settles = sql`case
  when r."selfAssessed" then r.outcome = 'returned' and w.kind <> 'argument'
    and not exists (select from "Review" other where other."writingId" = w.id and not other."selfAssessed")
  else m."cohortId" = any(r."cohortIds") or r."cohortIds" = '{}'
    or (r."createdAt" < m."joinedAt" and w.kind <> 'argument') end`;

/** Whether the cohort of `m` sees a later version of `w`. Only a reviewed text can have one, so few texts need this. */
const isReplaced = sql`exists (
  select from "Writing" v
  where ${isVersion} and v."createdAt" > w."createdAt" and v.complete and (m."leftAt" is null or v."createdAt" < m."leftAt"))`;

/**
 * Pairs each waiting text `w` with each membership `m` through which the viewer reviews it. Only the newest version that
 * a cohort sees can wait there. A removed account's texts wait until it is restored.
 */
const waitingFor = (viewer: Viewer, { cohort, section, kind, incident, kata }: QueueFilter): Prisma.Sql => sql`
  from ${taughtMemberships(viewer)}
  join "Account" a on a.id = m."accountId" and a."removedAt" is null
  join "Writing" w on ${belongsToCohort}
  where w.complete and w."accountId" <> i."accountId"
    -- An instructor's acceptance ends the wait in every cohort, which rules out most texts before any join.
    and not exists (select from "Review" where "writingId" = w.id and outcome = 'accepted' and not "selfAssessed")
    and not exists (
      select from "Review" r
      where r."writingId" = w.id and (r.outcome = 'returned' or r."selfAssessed") and (${settles} or ${isReplaced})
    )
    ${cohort === undefined ? empty : sql`and c.id = ${cohort}::uuid`}
    ${section === undefined ? empty : sql`and ${listsSectionSql(sectionOfLearner(viewer), sql`${section}`)}`}
    ${kind === undefined ? empty : sql`and w.kind = ${kind}::"WritingKind"`}
    ${incident === undefined ? empty : sql`and w.incident = ${incident}`}
    ${kata === undefined ? empty : sql`and w.kata = ${kata}`}`;

export async function countWaiting(viewer: Viewer, filter: QueueFilter = {}): Promise<number> {
  const [{ count }] = await viewer.database.$queryRaw<[{ count: number }]>`
    select count(distinct w.id)::int as count ${waitingFor(viewer, filter)}`;
  return count;
}

/** Oldest first. They come as one value, because thousands of rows would cost more to decode than to find. */
export async function listWaitingIds(viewer: Viewer, filter: QueueFilter): Promise<string[]> {
  const [{ ids }] = await viewer.database.$queryRaw<[{ ids: string | null }]>`
    select string_agg(id::text, ',' order by "createdAt", id) as ids
    from (select distinct w.id, w."createdAt" ${waitingFor(viewer, filter)}) as waiting`;
  return ids?.split(',') ?? [];
}

/** How many texts share a subject, and wait in the same cohorts and sections. */
export interface Tally {
  cohorts: string[];
  /** The writers' section in each of `cohorts`. Empty text if they have none there. */
  sections: string[];
  kind: WritingKind;
  kata: string;
  incident: string | null;
  count: number;
}

/** Every waiting text is in exactly one tally, so sums of tallies give the count of any filter. */
export const tallyWaiting = (viewer: Viewer): Promise<Tally[]> => viewer.database.$queryRaw<Tally[]>`
  select cohorts, sections, kind::text, kata, incident, count(*)::int as count
  from (
    select array_agg(c.id::text) as cohorts, array_agg(coalesce(${sectionOfLearner(viewer)}, '')) as sections,
      w.kind, w.kata, w.incident
    ${waitingFor(viewer, {})} group by w.id
  ) as waiting
  group by cohorts, sections, kind, kata, incident`;

export type WaitingRow = {
  id: string;
  kind: WritingKind;
  kata: string;
  incident: string | null;
  writer: string;
  createdAt: Date;
  /** It answers a return. */
  again: boolean;
  /** Its writer assessed it, and so has seen the key. */
  selfAssessed: boolean;
};

/** A stretch of the queue. `after` names a text that comes before it, and need not be waiting any more. */
interface Stretch {
  after?: string;
  take?: number;
}

/** Oldest first. */
export function listWaiting(viewer: Viewer, filter: QueueFilter = {}, { after, take }: Stretch = {}) {
  const later = sql`and not exists (
    select from "Writing" b where b.id = ${after}::uuid and (w."createdAt", w.id) <= (b."createdAt", b.id))`;
  return describeChosen(
    viewer,
    sql`
    select distinct w."createdAt", w.id ${waitingFor(viewer, filter)} ${after === undefined ? empty : later}
    order by w."createdAt", w.id limit ${take ?? null}`,
  );
}

const describeChosen = (viewer: Viewer, chosen: Prisma.Sql): Promise<WaitingRow[]> => viewer.database.$queryRaw<
  WaitingRow[]
>`
  select w.id, w.kind::text as kind, w.kata, w.incident, a.name as writer, w."createdAt",
    exists (
      select from "Writing" v join "Review" r on r."writingId" = v.id where ${isVersion} and v."createdAt" < w."createdAt"
    ) as again,
    exists (select from "Review" r where r."writingId" = w.id and r."selfAssessed") as "selfAssessed"
  from (${chosen}) as chosen join "Writing" w using (id) join "Account" a on a.id = w."accountId"
  order by w."createdAt", w.id`;

/** A page that listed thousands of texts would take a second to render. */
const stretchLength = 50;

/** The stretch of the queue around one text, and the text before it. A text that is not in the queue gets the first stretch. */
export async function selectQueueAround(viewer: Viewer, filter: QueueFilter, id: string) {
  const ids = await listWaitingIds(viewer, filter);
  const start = Math.floor(Math.max(ids.indexOf(id), 0) / stretchLength) * stretchLength;
  return {
    total: ids.length,
    /** How many texts come before `rows`. */
    start,
    rows: await describeChosen(viewer, sql`select unnest(${ids.slice(start, start + stretchLength)}::uuid[]) as id`),
    /** The first texts of the stretches before and after this one. */
    older: ids[start - stretchLength] ?? null,
    newer: ids[start + stretchLength] ?? null,
    previous: previousEntry(ids, id),
  };
}

/** The entry before `id`, wrapping around, or the first if `id` isn't in the queue. Null if there is no other entry. */
export function previousEntry(queue: readonly string[], id: string): string | null {
  const previous = queue.includes(id) ? queue.at(queue.indexOf(id) - 1) : queue[0];
  return previous === undefined || previous === id ? null : previous;
}

/** Keeps colleagues from marking a text that the viewer reviews, unless one of them holds it. Lets go of the viewer's others. */
export async function takeHold(viewer: Viewer, id: string): Promise<boolean> {
  const at = now();
  // In one statement with the insert, two colleagues who swap texts could deadlock.
  await viewer.database.reviewHold.deleteMany({ where: { accountId: viewer.id, writingId: { not: id } } });
  const taken = await viewer.database.$executeRaw`
    insert into "ReviewHold" as held ("writingId", "accountId", "endsAt")
    select id, ${viewer.id}::uuid, ${new Date(at.getTime() + holdMs)} from "Writing" w
    where id = ${id}::uuid and exists (select from ${taughtMemberships(viewer)} where ${belongsToCohort})
    on conflict ("writingId") do update set "accountId" = excluded."accountId", "endsAt" = excluded."endsAt"
    where held."accountId" = excluded."accountId" or held."endsAt" <= ${at}`;
  return taken > 0;
}

/** Those of the texts that a colleague has open. */
export async function listHeld(viewer: Viewer, ids: readonly string[]): Promise<string[]> {
  const rows = await viewer.database.$queryRaw<{ id: string }[]>`
    select "writingId" as id from "ReviewHold"
    where "writingId" = any(${uuids(ids)}) and "accountId" <> ${viewer.id}::uuid and "endsAt" > ${now()}`;
  return idList(rows);
}

type NextText = { kind: 'free' | 'all-held'; id: string } | { kind: 'none' };

/** Each colleague holds only one. */
const triedMax = 50;

/** Holds the first free text `after` this one, wrapping around. If colleagues hold them all, it names the oldest. */
export async function takeNextText(viewer: Viewer, filter: QueueFilter, after?: string): Promise<NextText> {
  const list = async () => idList(await listWaiting(viewer, filter, { after, take: triedMax }));
  const ids = await list();
  // A colleague may have reviewed a text, and let go of it, since it was listed.
  for (const id of ids) if ((await takeHold(viewer, id)) && (await list()).includes(id)) return { kind: 'free', id };
  if (after !== undefined) return takeNextText(viewer, filter);
  return ids[0] === undefined ? { kind: 'none' } : { kind: 'all-held', id: ids[0] };
}
