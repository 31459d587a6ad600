/** Reads an exam's learners with their latest sittings, in one statement. Checks no policy. */
import type { Enrolment } from '#content/course/enrolment.ts';
import type { TryColumns } from '#content/trouble/stored-try.ts';
import { ms, readBulk } from '#domain/bulk-sql.ts';
import { enrolmentColumns, parseEnrolments, type EnrolmentRow } from '#domain/work/access/enrolments.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { SittingFacts } from './place.ts';
import { heardAt } from './pulse.ts';

interface Row extends SittingFacts {
  id: string;
  name: string;
  email: string;
  /** With their extra time. */
  minutesGranted: number;
  /** The sitting's pass, or else its last verdict that has stages. */
  verdict: (TryColumns & { outcome: string }) | null;
  rejoinedMs: readonly number[] | null;
}

export type ExamLearner = Row & { enrolment: Enrolment };

/** The cohort's learners, and former ones who have a sitting. */
export async function readLearners(cohortId: string, assignment: string, zone: string): Promise<ExamLearner[]> {
  const rows = await readBulk<Row & EnrolmentRow>(
    database(),
    Prisma.sql`
      select learner.id, learner.name, learner.email, ${enrolmentColumns(asCohort(cohortId))}, "rejoinedMs",
        ${ms(heardAt)} as "heardMs", coalesce(a."end" <> 'expired', false) as "isFinished",
        exists (select from "Attempt" where "accountId" = a."accountId" and kata = a.kata and number > a.number)
          as "hasPractised",
        (select coalesce(sum(minutes), 0) from "Grant" where "attemptId" = a.id) as "minutesGranted",
        (select to_json(best) from (
          select outcome, "brokenRules", progress, outline, "judgedPart" from "Submission"
          where "attemptId" = a.id and a."endedAt" is null and (outcome = 'passed' or progress is not null)
          order by outcome = 'passed' desc, "createdAt" desc, id desc limit 1) as best) as verdict
      from "Membership" m
      join "Account" learner on learner.id = m."accountId"
      left join lateral (
        select * from "Attempt"
        where "examCohortId" = m."cohortId" and "accountId" = m."accountId" and assignment = ${assignment}
          and sitting is not null
        order by sitting desc limit 1) as a on true
      left join (
        select "aboutId", json_agg(${ms('at')} order by at) as "rejoinedMs" from "Change"
        where "cohortId" = ${cohortId}::uuid and kind = 'learner-rejoined' group by 1) as returns on "aboutId" = learner.id
      where m."cohortId" = ${cohortId}::uuid
        and (a.id is not null or (m.role = 'learner' and m."leftAt" is null and learner."removedAt" is null))`,
  );
  return parseEnrolments(cohortId, zone, rows).map((enrolment, index) => ({ ...rows[index]!, enrolment }));
}
