/** The texts that await an instructor's review. Each function is one statement, however long the queue is. */
import { listsSectionSql } from '#domain/cohort/lists-section.ts';
import { reviewableIn } from '#domain/work/access/private-work.ts';
import type { WritingKind } from '#domain/writing/texts.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { QueueFilter } from './queue-filter.ts';

const { sql, empty } = Prisma;

/**
 * The section of the learner `l`, from the roster's row that gradebook/students.ts picks: an object keeps a key's last
 * value. PostgreSQL builds the object once, whereas a join is slow until a new roster has statistics.
 */
const sectionOfLearner = (actor: Actor): Prisma.Sql => sql`((
  select jsonb_object_agg("accountId"::text || "cohortId", section order by "unlistedAt" nulls last, "invitedAt", id)
  from "Invitation" where "accountId" is not null and "cohortId" = any(array(
    select "cohortId" from "Membership" where "accountId" = ${actor.id}::uuid and role = 'instructor'))
) ->> (l."accountId"::text || l."cohortId"))`;

/**
 * Whether `r`, a return or a self-assessment, ends the wait of `w` in the cohort of `l`, by the rules of
 * content/standing/cohort-count.ts. A test compares the two on random histories.
 */
const settles = sql`case
  when r."selfAssessed" then r.outcome = 'returned' and w.kind <> 'argument'
    and not exists (select from "Review" other where other."writingId" = w.id and not other."selfAssessed")
  else l."cohortId" = any(r."cohortIds") or r."cohortIds" = '{}'
    or (r."createdAt" < l."joinedAt" and w.kind <> 'argument') end`;

/** Whether the cohort of `l` sees a later version of `w`. Only a reviewed text can have one, so few texts need this. */
const isReplaced = sql`exists (
  select from "Writing" n
  where n."accountId" = w."accountId" and n.kind = w.kind and n.kata = w.kata and n."createdAt" > w."createdAt"
    and n.incident is not distinct from w.incident and n."attemptId" is not distinct from w."attemptId"
    and n.complete and (l."leftAt" is null or n."createdAt" < l."leftAt"))`;

/**
 * Pairs each waiting text `w` with each membership `l` through which this actor reviews it. Only the newest version that
 * a cohort sees can wait there. A removed account's texts wait until it is restored.
 */
const waitingFor = (actor: Actor, { cohort, section, kind, incident, kata }: QueueFilter): Prisma.Sql => sql`
  from "Membership" i
  join "Cohort" c on c.id = i."cohortId" and c."closedAt" is null
  join "Membership" l on l."cohortId" = c.id and l.role = 'learner'
  join "Account" a on a.id = l."accountId" and a."removedAt" is null
  join "Writing" w on w."accountId" = l."accountId" and w.complete
    and (l."leftAt" is null or (l."joinedAt" <= w."createdAt" and l."leftAt" > w."createdAt"))
  where i."accountId" = ${actor.id}::uuid and i.role = 'instructor' and i."leftAt" is null
    and w."accountId" <> i."accountId" and ${reviewableIn(sql`w.incident`, sql`l."cohortId"`)}
    -- An instructor's acceptance ends the wait in every cohort, which rules out most texts before any join.
    and not exists (select from "Review" where "writingId" = w.id and outcome = 'accepted' and not "selfAssessed")
    and not exists (
      select from "Review" r
      where r."writingId" = w.id and (r.outcome = 'returned' or r."selfAssessed") and (${settles} or ${isReplaced})
    )
    ${cohort === undefined ? empty : sql`and c.id = ${cohort}::uuid`}
    ${section === undefined ? empty : sql`and ${listsSectionSql(sectionOfLearner(actor), sql`${section}`)}`}
    ${kind === undefined ? empty : sql`and w.kind = ${kind}::"WritingKind"`}
    ${incident === undefined ? empty : sql`and w.incident = ${incident}`}
    ${kata === undefined ? empty : sql`and w.kata = ${kata}`}`;

export async function countWaiting(actor: Actor, filter: QueueFilter = {}): Promise<number> {
  const [{ count }] = await database().$queryRaw<[{ count: number }]>`
    select count(distinct w.id)::int as count ${waitingFor(actor, filter)}`;
  return count;
}

/** Oldest first. They come as one value, because thousands of rows would cost more to decode than to find. */
export async function listWaitingIds(actor: Actor, filter: QueueFilter): Promise<string[]> {
  const [{ ids }] = await database().$queryRaw<[{ ids: string | null }]>`
    select string_agg(id::text, ',' order by "createdAt", id) as ids
    from (select distinct w.id, w."createdAt" ${waitingFor(actor, filter)}) as waiting`;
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
export const tallyWaiting = (actor: Actor): Promise<Tally[]> => database().$queryRaw<Tally[]>`
  select cohorts, sections, kind::text, kata, incident, count(*)::int as count
  from (
    select array_agg(c.id::text) as cohorts, array_agg(coalesce(${sectionOfLearner(actor)}, '')) as sections,
      w.kind, w.kata, w.incident
    ${waitingFor(actor, {})} group by w.id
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
export interface Stretch {
  after?: string;
  take?: number;
}

/** Oldest first. */
export function listWaiting(actor: Actor, filter: QueueFilter = {}, { after, take }: Stretch = {}) {
  const later = sql`and not exists (
    select from "Writing" b where b.id = ${after}::uuid and (w."createdAt", w.id) <= (b."createdAt", b.id))`;
  return rowsOf(sql`
    select distinct w."createdAt", w.id ${waitingFor(actor, filter)} ${after === undefined ? empty : later}
    order by w."createdAt", w.id limit ${take ?? null}`);
}

/** The rows for ids from `listWaitingIds`, without searching the queue again. It checks no access. */
export const describeWaiting = (ids: readonly string[]) => rowsOf(sql`select unnest(${ids}::uuid[]) as id`);

const rowsOf = (chosen: Prisma.Sql): Promise<WaitingRow[]> => database().$queryRaw<WaitingRow[]>`
  select w.id, w.kind::text as kind, w.kata, w.incident, a.name as writer, w."createdAt",
    exists (
      select from "Writing" e join "Review" r on r."writingId" = e.id
      where e."accountId" = w."accountId" and e.kind = w.kind and e.kata = w.kata
        and e.incident is not distinct from w.incident and e."attemptId" is not distinct from w."attemptId"
        and e."createdAt" < w."createdAt"
    ) as again,
    exists (select from "Review" r where r."writingId" = w.id and r."selfAssessed") as "selfAssessed"
  from (${chosen}) as chosen join "Writing" w using (id) join "Account" a on a.id = w."accountId"
  order by w."createdAt", w.id`;
