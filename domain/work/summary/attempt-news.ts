/**
 * An attempt's state for its open page, and what its learner hears beside it. None of it is work. Every open editor reads
 * it at each heartbeat, so simultaneous reads share one statement.
 */
import DataLoader from 'dataloader';
import { remembered } from '#content/course/remembered.ts';
import type { AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { HeardCohort } from '#contract/teaching/announcements.ts';
import { attemptState, takesWork, type AttemptTimes } from '#domain/attempt/state.ts';
import { now } from '#domain/clock.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { hasJoined, ownCohorts } from '../access/own-courses.ts';
import { isUnaided, nearWindows, sitsElsewhere, type NearWindows } from '../access/read-hidings.ts';
import type { Viewer } from '../access/reader.ts';
import { sessionHolds, type SessionClaim } from '../access/session.ts';
import { mayFollowAttempt } from '../access/visibility.ts';
import { hasUnread } from '../conversation/conversations.ts';

type LearnersNews = { cohorts: HeardCohort[] | null; hasUnread: boolean; near: NearWindows };

export interface FollowedAttempt extends Pick<Attempt, 'kata' | 'sitting'> {
  news: AttemptNews;
  /** Null unless the attempt is the viewer's own. */
  own: LearnersNews | null;
}

/**
 * Null if the viewer may not see such an attempt now, or if their `session` has ended. `id` must be a UUID in lower case.
 * The viewer's own open attempt takes one statement.
 */
export async function selectAttemptNews(
  viewer: Viewer,
  id: string,
  session?: SessionClaim,
): Promise<FollowedAttempt | null> {
  const row = await sharedLoader(viewer.select).load({ attemptId: id, ...session });
  if (!row || !(await mayFollowAttempt(viewer, { ...row, id }))) return null;
  const { accountId, kata, sitting, limitSeconds, minutesGranted, cohorts, hasUnread, near } = row;
  const state = attemptState(row, now());
  const newest =
    state.kind === 'ended'
      ? await viewer.database.attempt.findFirst({ where: { accountId, kata }, orderBy: { number: 'desc' } })
      : null;
  const news = {
    state: state.kind === 'ended' ? { ...state, endedAt: state.endedAt.getTime() } : state,
    deadlineAt: row.deadlineAt?.getTime() ?? null,
    limitSeconds,
    minutesGranted,
    draft: row.revision === null ? null : { revision: row.revision, tab: row.tab, savedAt: row.savedAt.getTime() },
    current: newest !== null && newest.id !== id && takesWork(newest) ? newest.id : null,
  };
  return { news, kata, sitting, own: accountId === viewer.id ? { cohorts, hasUnread, near } : null };
}

type Asked = { attemptId: string } & Partial<SessionClaim>;

type Row = AttemptTimes &
  LearnersNews &
  Pick<Attempt, 'accountId' | 'kata' | 'examCohortId' | 'assignment' | 'sitting' | 'limitSeconds'> &
  Pick<AttemptNews, 'minutesGranted'> &
  ({ revision: number; tab: string; savedAt: Date } | { revision: null });

/** One per pool. A read joins only a statement that is yet to be sent, so it is never stale. */
const sharedLoader = remembered(
  (select: Viewer['select']) =>
    new DataLoader((asked: readonly Asked[]) => selectRows(select, asked), {
      cache: false,
      batchScheduleFn: (send) => setImmediate(send),
    }),
);

const askedSession = {
  id: Prisma.sql`asked.id`,
  accountId: Prisma.sql`asked."accountId"`,
  version: Prisma.sql`asked.version`,
};

async function selectRows(select: Viewer['select'], asked: readonly Asked[]): Promise<(Row | undefined)[]> {
  const column = (name: keyof Asked): unknown[] => asked.map((one) => one[name] ?? null);
  // The last limit makes PostgreSQL look attempts up one by one.
  const rows = await select<(Row & { place: number })[]>`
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
  const byPlace = new Map(rows.map((row) => [row.place, row]));
  return asked.map((_, index) => byPlace.get(index + 1));
}

/** An expression for `HeardCohort.notesMark`. */
export const notesMark = (cohortId: Prisma.Sql, kata: string | Prisma.Sql): Prisma.Sql => Prisma.sql`(
  select coalesce(md5(string_agg(rule || extract(epoch from "savedAt") || length(text), ' ' order by rule)), '')
  from "RuleNote" where "cohortId" = ${cohortId} and kata = ${kata})`;

/**
 * An expression for the `HeardCohort`s in which this account learns, by name. Null if it has joined none. During an
 * exam, it hears only the exam's cohort.
 */
export const heardCohorts = (accountId: Prisma.Sql, kata: Prisma.Sql): Prisma.Sql => Prisma.sql`
  case when ${hasJoined(accountId)} then (
    select coalesce(json_agg(json_build_object('id', own.id, 'name', name,
      'notice', case when notice is not null and "noticeAt" is not null
        then json_build_object('text', notice, 'at', (extract(epoch from "noticeAt") * 1000)::bigint) end,
      'notesMark', case when not ${isUnaided(accountId)} then ${notesMark(Prisma.sql`own.id`, kata)} end
    ) order by name, own.id), '[]')
    from (${ownCohorts(accountId)}) as own where not ${sitsElsewhere(accountId, Prisma.sql`own.id`)}) end`;
