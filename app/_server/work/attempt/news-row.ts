/** The data behind an attempt's news. Every open editor reads it at each heartbeat, so reads share one statement. */
import { nearWindows, type NearWindows } from '#domain/work/access/read-hidings.ts';
import DataLoader from 'dataloader';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { HeardCohort } from '#contract/teaching/announcements.ts';
import type { AttemptTimes } from '#domain/attempt/state.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { heardCohorts } from '../announcement/heard-cohorts.ts';
import { sessionHolds } from '#domain/work/access/session.ts';
import { hasUnread } from '#domain/work/conversation/conversations.ts';

type Row = AttemptTimes &
  Pick<AttemptNews, 'minutesGranted'> & {
    accountId: string;
    kata: string;
    examCohortId: string | null;
    assignment: string | null;
    sitting: number | null;
    limitSeconds: number | null;
    cohorts: HeardCohort[] | null;
    hasUnread: boolean;
    near: NearWindows;
  };
export type NewsRow = Row & Pick<AttemptNews, 'draft'>;
type NewestDraft = { revision: number; tab: string; savedAt: Date } | { revision: null };

type Asked = { attemptId: string } & Partial<Session>;

/** A read joins only a statement that is yet to be sent, so it is never stale. */
const loader = new DataLoader(selectNewsRows, { cache: false, batchScheduleFn: (send) => setImmediate(send) });

/**
 * Null if there is no such attempt, or if `session` has ended. Checks no policy: the caller decides who may see the
 * row. `attemptId` must be a UUID. `end` uses Prisma's spelling.
 */
export const selectNewsRow = (attemptId: string, session?: Session): Promise<NewsRow | null> =>
  loader.load({ attemptId, ...session });

const askedSession = {
  id: Prisma.sql`asked.id`,
  accountId: Prisma.sql`asked."accountId"`,
  version: Prisma.sql`asked.version`,
};

async function selectNewsRows(asked: readonly Asked[]): Promise<(NewsRow | null)[]> {
  const column = (name: keyof Asked): unknown[] => asked.map((one) => one[name] ?? null);
  // The last limit makes PostgreSQL look attempts up one by one.
  const rows = await database().$select<(Row & NewestDraft & { place: number })[]>`
    select place::int, found.*
    from unnest(
      ${column('attemptId')}::uuid[], ${column('id')}::uuid[], ${column('accountId')}::uuid[], ${column('version')}::int[]
    ) with ordinality as asked("attemptId", id, "accountId", version, place),
    lateral (
      select "accountId", kata, "examCohortId", assignment, sitting, "limitSeconds", "startedAt", "deadlineAt", "endedAt",
        replace("end"::text, '-', '_') as "end", draft.*,
        ${heardCohorts(Prisma.sql`attempt."accountId"`, Prisma.sql`attempt.kata`)} as cohorts,
        ${hasUnread(Prisma.sql`attempt."accountId"`)} as "hasUnread",
        ${nearWindows(Prisma.sql`attempt."accountId"`)} as near,
        (select coalesce(json_agg(json_build_object('minutes', minutes, 'by', coalesce(name, ${erasedName})) order by "grantedAt"), '[]')
          from "Grant" left join "Account" on "Account".id = "grantedById" where "attemptId" = attempt.id) as "minutesGranted"
      from "Attempt" as attempt
      left join lateral (
        select revision, tab, "savedAt" from "Draft" where "attemptId" = attempt.id order by revision desc limit 1
      ) as draft on true
      where id = asked."attemptId" and (asked.id is null or ${sessionHolds(askedSession, Prisma.sql`exam.id = attempt.id`)})
      limit 1
    ) as found`;
  const byPlace = new Map(rows.map((row) => [row.place, { ...row, draft: draftOf(row) }]));
  return asked.map((_, index) => byPlace.get(index + 1) ?? null);
}

const draftOf = (row: NewestDraft): NewsRow['draft'] =>
  row.revision === null ? null : { revision: row.revision, tab: row.tab, savedAt: row.savedAt.getTime() };
