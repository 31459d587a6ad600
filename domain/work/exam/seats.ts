/** A running sitting belongs to one browser. The account's other browsers wait until an instructor admits one. */
import { createHash } from 'node:crypto';
import { silentAfterMs, waitingForMs, type Presence, type Waiting } from '#contract/exam/presence.ts';
import { pagesChannel } from '#contract/job/queue.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { tell } from '#domain/queue.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { currentNotice, type StoredNotice } from '../access/own-courses.ts';
import type { CohortReader, Viewer } from '../access/reader.ts';
import { ownsSession, sessionLasts, type SessionClaim } from '../access/session.ts';
import { isSittingIn } from '../access/sharing.ts';

/** Per sitting. A further browser replaces the one that was seen longest ago, so that none is ever locked out. */
const waitersMax = 5;

type Wait = StoredNotice & { deadlineAt: Date };
type Row = { kind: Exclude<Presence['kind'], 'waiting'> } | ({ kind: 'waiting' } & Wait);

const waitingAt = (at: Date, wait: Wait): Waiting => ({
  kind: 'waiting',
  serverNow: at.getTime(),
  deadlineAt: wait.deadlineAt.getTime(),
  notice: currentNotice(wait),
});

/** What the waiting page first shows. `cohort` is the cohort's name. */
export async function selectWait(viewer: Viewer, attempt: string): Promise<{ cohort: string; waiting: Waiting }> {
  const [row] = await viewer.select<[Wait & { name: string }]>`
    select "deadlineAt", name, notice, "noticeAt" from "Attempt" a join "Cohort" c on c.id = "examCohortId"
    where a.id = ${attempt}::uuid and "accountId" = ${viewer.id}::uuid`;
  return { cohort: row.name, waiting: waitingAt(now(), row) };
}

/** Notes that one of the viewer's browsers is at their exam, and says where it stands. */
export async function notePresence(viewer: Viewer, session: SessionClaim, at: Date): Promise<Presence> {
  const own = Prisma.sql`${session.id}::uuid`;
  const ago = (ms: number) => Prisma.sql`${new Date(at.getTime() - ms)}::timestamptz`;
  const [row] = await viewer.select<[Row]>`
    with caller as (
      select exists (select from "Account" where ${ownsSession(session)}) as "isLive"
    ), exam as (
      select id, "examCohortId", "sessionId", "startedAt", "deadlineAt", "sessionId" = ${own} as "isHere"
      from "Attempt" where "accountId" = ${viewer.id}::uuid and sitting is not null and "endedAt" is null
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
  return row.kind === 'waiting' ? waitingAt(at, row) : { kind: row.kind };
}

export interface WaitingBrowser {
  attempt: string;
  session: string;
  /** Such as "Firefox on Linux". Empty if it is unknown. */
  browser: string;
  checkNumber: string;
}

/**
 * Four digits that both the waiting page and the room show, so that an instructor admits the laptop in front of them.
 * They are no secret, and open nothing.
 */
export const checkNumber = (sessionId: string): string =>
  String(1000 + (createHash('sha256').update(sessionId).digest().readUInt32BE() % 9000));

/** The live sessions that have just asked to join one of the cohort's running sittings, longest wait first. */
export async function listWaitingBrowsers(cohort: CohortReader): Promise<WaitingBrowser[]> {
  const rows = await cohort.database.$queryRaw<Omit<WaitingBrowser, 'checkNumber'>[]>`
    select a.id as attempt, waiter."sessionId" as session, coalesce(its.browser, '') as browser
    from "ExamBrowser" as waiter
      join "Attempt" a on a.id = waiter."attemptId"
      join "Account" on "Account".id = a."accountId"
      left join "Session" as its on its.id = waiter."sessionId"
    where ${isSittingIn(cohort)} and a."endedAt" is null and waiter."sessionId" <> a."sessionId"
      and waiter."seenAt" > ${new Date(now().getTime() - waitingForMs)}::timestamptz
      and "Account"."removedAt" is null and (its.version = "Account"."sessionVersion") is not false
      and ${sessionLasts(Prisma.sql`waiter."sessionId"`)}
    order by waiter."arrivedAt", waiter."sessionId"`;
  return rows.map((row) => ({ ...row, checkNumber: checkNumber(row.session) }));
}

/** Gives a locked, running sitting to `session`, and ends the session that had it. */
export async function moveSeat(
  transaction: Prisma.TransactionClient,
  attempt: Attempt,
  session: string,
  by: string,
): Promise<void> {
  const { id, accountId, kata } = attempt;
  const first = attempt.sessionId!;
  const cohortId = attempt.examCohortId!;
  await transaction.attempt.update({ where: { id }, data: { sessionId: session } });
  await transaction.examBrowser.deleteMany({ where: { attemptId: id, sessionId: first } });
  const endedAt = now();
  await transaction.session.upsert({
    where: { id: first },
    create: { id: first, accountId, endedAt },
    update: { endedAt },
  });
  const exam = await transaction.assignment.findFirst({ where: { cohortId, id: attempt.assignment! } });
  const detail = { kata, title: exam?.title ?? undefined, attempt: id };
  await keepChange(transaction, { kind: 'browser-admitted', detail, by, cohort: cohortId, about: accountId });
  await tell(transaction, { kind: 'attempt', id });
}
