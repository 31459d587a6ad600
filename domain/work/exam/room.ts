/** What an exam's room shows of a cohort's sittings, and what tells its page that this has changed. */
import type { Enrolment } from '#content/course/enrolment.ts';
import type { TryColumns } from '#content/trouble/stored-try.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { silentAfterMs, waitingForMs } from '#contract/exam/presence.ts';
import { ms, readBulk } from '#domain/bulk-sql.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { seesWork } from '../access/content.ts';
import { enrolmentColumns, parseEnrolments, type EnrolmentRow } from '../access/enrolments.ts';
import type { CohortReader } from '../access/reader.ts';
import { isLearning, isSittingIn } from '../access/sharing.ts';

/** When the sitting `a` last heard from the browser that writes it. SQL. */
const heardAt = `greatest(a."startedAt",
  (select "seenAt" from "ExamBrowser" where "attemptId" = a.id and "sessionId" = a."sessionId"),
  (select "savedAt" from "Draft" where "attemptId" = a.id order by revision desc limit 1))`;

/** A learner, with facts about their latest sitting. */
export interface ExamLearner {
  id: string;
  name: string;
  email: string;
  enrolment: Enrolment;
  rejoinedMs: readonly number[] | null;
  /** The sitting's start, its last save or its own browser's last report, whichever is latest. */
  heardMs: number;
  isFinished: boolean;
  hasPractised: boolean;
  /** With their extra time. */
  minutesGranted: number;
  /** The sitting's pass, or else its last verdict that has stages. */
  verdict: (TryColumns & { outcome: string }) | null;
}

/** The cohort's learners, and former ones who have a sitting. */
export async function readExamLearners(cohort: CohortReader, assignment: string, zone: string): Promise<ExamLearner[]> {
  const rows = await readBulk<Omit<ExamLearner, 'enrolment'> & EnrolmentRow>(
    cohort.database,
    Prisma.sql`
      select learner.id, learner.name, learner.email, ${enrolmentColumns(cohort)}, "rejoinedMs",
        ${ms(heardAt)} as "heardMs", coalesce(a."end" <> 'expired', false) as "isFinished",
        exists (select from "Attempt" where "accountId" = a."accountId" and kata = a.kata and number > a.number)
          as "hasPractised",
        (select coalesce(sum(minutes), 0) from "Grant" where "attemptId" = a.id) as "minutesGranted",
        (select to_json(best) from (
          select outcome, "brokenRules", progress, outline, "judgedPart" from "Submission"
          where "attemptId" = a.id and a."endedAt" is null and (outcome = 'passed' or progress is not null)
            and ${seesWork(cohort, { attempt: Prisma.sql`a.id` })}
          order by outcome = 'passed' desc, "createdAt" desc, id desc limit 1) as best) as verdict
      from "Membership" m
      join "Account" learner on learner.id = m."accountId"
      left join lateral (
        select * from "Attempt" a where ${isSittingIn(cohort)} and "accountId" = m."accountId" and assignment = ${assignment}
        order by sitting desc limit 1) as a on true
      left join (
        select "aboutId", json_agg(${ms('at')} order by at) as "rejoinedMs" from "Change"
        where "cohortId" = ${cohort.id}::uuid and kind = 'learner-rejoined' group by 1) as returns on "aboutId" = learner.id
      where m."cohortId" = ${cohort.id}::uuid and (a.id is not null or (${isLearning} and learner."removedAt" is null))`,
  );
  return parseEnrolments(cohort.id, zone, rows).map((enrolment, index) => ({ ...rows[index]!, enrolment }));
}

/**
 * What the sittings that run, or have ended since `since`, add to a cohort's pulse. A save or a browser's report changes
 * it only by ending a silence. Silence and a deadline send no event, so the stream's heartbeat finds them here.
 * Windows move with the pulse's own minute.
 */
export const examPulse = (cohort: CohortReader, since: Date, nowMs: number): Prisma.Sql => Prisma.sql`(
  select coalesce(sum(hashtext(concat_ws('/', a.id, a."endedAt",
    (select count(*) from "Submission" where "attemptId" = a.id and state = 'done'),
    case when a."endedAt" is null then concat(
      a."deadlineAt" < ${new Date(nowMs - graceMs)},
      ${Prisma.raw(heardAt)} < ${new Date(nowMs - silentAfterMs)},
      array(select "sessionId" from "ExamBrowser" where "attemptId" = a.id and "sessionId" <> a."sessionId"
        and "seenAt" >= ${new Date(nowMs - waitingForMs)} order by 1)) end))), 0)::text
  from "Attempt" a where ${isSittingIn(cohort)} and (a."endedAt" is null or a."endedAt" >= ${since}))`;
