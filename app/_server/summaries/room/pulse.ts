/** What exams add to a cohort's pulse. A save or a browser's report changes it only by ending a silence. */
import { graceMs } from '#contract/attempt/attempt.ts';
import { silentAfterMs, waitingForMs } from '#contract/exam/presence.ts';
import { Prisma } from '#prisma/generated/client.ts';

/** When the sitting `a` last heard from the browser that writes it. SQL. */
export const heardAt = `greatest(a."startedAt",
  (select "seenAt" from "ExamBrowser" where "attemptId" = a.id and "sessionId" = a."sessionId"),
  (select "savedAt" from "Draft" where "attemptId" = a.id order by revision desc limit 1))`;

/**
 * Covers the sittings that run or have ended since `since`, whether or not their learners share. Silence and a deadline
 * send no event, so the stream's heartbeat finds them here. Windows move with the pulse's own minute.
 */
export const examPulse = (cohortId: string, since: Date, nowMs: number): Prisma.Sql => Prisma.sql`(
  select coalesce(sum(hashtext(concat_ws('/', a.id, a."endedAt",
    (select count(*) from "Submission" where "attemptId" = a.id and state = 'done'),
    case when a."endedAt" is null then concat(
      a."deadlineAt" < ${new Date(nowMs - graceMs)},
      ${Prisma.raw(heardAt)} < ${new Date(nowMs - silentAfterMs)},
      array(select "sessionId" from "ExamBrowser" where "attemptId" = a.id and "sessionId" <> a."sessionId"
        and "seenAt" >= ${new Date(nowMs - waitingForMs)} order by 1)) end))), 0)::text
  from "Attempt" a
  where a."examCohortId" = ${cohortId}::uuid and a.sitting is not null and (a."endedAt" is null or a."endedAt" >= ${since}))`;
