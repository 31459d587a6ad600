/** Notes which of an account's browsers are at its exam, and tells each where it stands. */
import { silentAfterMs, waitingForMs, type Presence } from '#contract/exam/presence.ts';
import { pagesChannel } from '#contract/job/queue.ts';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { now } from '#domain/clock.ts';
import type { StoredNotice } from '#domain/work/access/own-courses.ts';
import { ownsSession } from '#domain/work/access/session.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { json, plain } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { noticeOf } from '../announcement/heard-cohorts.ts';

/** Per sitting. A further browser replaces the one that was seen longest ago, so that none is ever locked out. */
const waitersMax = 5;

type Row = { kind: Exclude<Presence['kind'], 'waiting'> } | ({ kind: 'waiting'; deadlineAt: Date } & StoredNotice);

/** Answers POST /api/exam/presence with a `Presence`, which has status 401 if the session has ended. Never rejects. */
export async function answerPresence(session: Session | null, request: HotRequest): Promise<Response> {
  if (!isSameOrigin(request)) return plain(403, 'Only this site’s pages can report to an exam.');
  if (session === null) return json(401, { kind: 'signed-out' } satisfies Presence);
  if (await limits.presence.isUsedUp(session.accountId)) return plain(429, 'Too many reports. Try again in a minute.');
  try {
    const presence = await notePresence(session, now());
    if (presence.kind === 'moved' || presence.kind === 'signed-out') return json(401, presence);
    // Only now, or a cookie whose session has ended could use up its owner's reports.
    await limits.presence.take(session.accountId);
    return json(200, presence);
  } catch (error) {
    console.error(`exams: a report was not noted: ${error instanceof Error ? error.message : String(error)}`);
    return plain(503, 'Couldn’t note the report. Try again in a moment.');
  }
}

async function notePresence(session: Session, at: Date): Promise<Presence> {
  const [row] = await database().$select<[Row]>`${statement(session, at)}`;
  if (row.kind !== 'waiting') return { kind: row.kind };
  return { kind: 'waiting', serverNow: at.getTime(), deadlineAt: row.deadlineAt.getTime(), notice: noticeOf(row) };
}

function statement(session: Session, at: Date): Prisma.Sql {
  const own = Prisma.sql`${session.id}::uuid`;
  const ago = (ms: number) => Prisma.sql`${new Date(at.getTime() - ms)}::timestamptz`;
  return Prisma.sql`
    with caller as (
      select exists (select from "Account" where ${ownsSession(session)}) as "isLive"
    ), exam as (
      select id, "examCohortId", "sessionId", "startedAt", "deadlineAt", "sessionId" = ${own} as "isHere"
      from "Attempt" where "accountId" = ${session.accountId}::uuid and sitting is not null and "endedAt" is null
    ), arrival as (
      -- The room shows this browser as silent, or not at all. Any other report is no news to it.
      select exam.* from exam, caller where "isLive" and (coalesce(
        (select "seenAt" from "ExamBrowser" where "attemptId" = exam.id and "sessionId" = ${own}),
        case when "isHere" then "startedAt" end
      ) > case when "isHere" then ${ago(silentAfterMs)} else ${ago(waitingForMs)} end) is not true
    ), noted as (
      insert into "ExamBrowser" ("attemptId", "sessionId", "arrivedAt", "seenAt")
      select id, ${own}, ${at}::timestamptz, ${at}::timestamptz from exam, caller where "isLive"
      on conflict ("attemptId", "sessionId") do update set "seenAt" = excluded."seenAt"
    ), dropped as (
      delete from "ExamBrowser" where ("attemptId", "sessionId") in (
        select other."attemptId", other."sessionId" from "ExamBrowser" as other join arrival on id = other."attemptId"
        where not "isHere" and other."sessionId" not in (${own}, arrival."sessionId")
        order by "seenAt" desc offset ${waitersMax - 1}::int)
    )
    select "deadlineAt", notice, "noticeAt",
      case
        when "isLive" then case "isHere" when true then 'writing' when false then 'waiting' else 'no-exam' end
        when not "isHere" and exists (select from "Session" where id = ${own} and "endedAt" >= exam."startedAt")
          then 'moved'
        else 'signed-out'
      end as kind,
      (select pg_notify(${pagesChannel}, json_build_object('kind', 'cohort', 'id', "examCohortId")::text)::text
        from arrival) as told
    from caller left join exam on true left join "Cohort" on "Cohort".id = exam."examCohortId"`;
}
