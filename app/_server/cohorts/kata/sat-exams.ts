/** Finds the own katas that are closed to someone because they have finished an exam which others may still write. */
import { momentOf } from '#contract/teaching/moment-of.ts';
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { storedZone } from '#domain/cohort/time-zone.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export interface SatExam {
  kata: string;
  /** Its title. */
  exam: string;
  /** The close of its last window, in `zone`, and the most extra time that any of its learners has. */
  closes: string;
  zone: string;
  extraMinutes: number;
  /** A sitting may outlast every window, with granted minutes or after a reopening. */
  isBeingWritten: boolean;
}

/** Null if there are none. */
export type SatExams = SatExam[] | null;

/**
 * A column for a statement that is made anyway. It may find too many, as its margin covers any zone and extra time. It
 * follows the account's sittings rather than its memberships, so leaving the cohort opens nothing.
 */
export const satExams = (accountId: string): Prisma.Sql => Prisma.sql`(
  select json_agg(json_build_object('kata', exam.kata, 'exam', exam.title, 'closes', state.closes, 'zone', c."timeZone",
    'isBeingWritten', state."isBeingWritten", 'extraMinutes', (
      select coalesce(max("extraMinutes" + ceil(exam."examMinutes" * "extraPercent" / 100.0)), 0) from "Membership"
      where "cohortId" = c.id and role = 'learner' and "leftAt" is null)))
  from (
    select "examCohortId", kata from "Attempt"
    where "accountId" = ${accountId}::uuid and sitting is not null and contract is not null
    group by 1, 2 having bool_and("endedAt" is not null)
  ) as sat
  join "Cohort" c on c.id = sat."examCohortId" and c."closedAt" is null
  join "Assignment" exam on exam."cohortId" = c.id and exam.kata = sat.kata and exam."isSet" and exam."examMinutes" is not null,
  lateral (select
    greatest(exam.due, (select max(closes) from "ExamWindow" where "cohortId" = c.id and kata = exam.id)) as closes,
    exists (select from "Attempt"
      where "examCohortId" = c.id and assignment = exam.id and sitting is not null and "endedAt" is null) as "isBeingWritten"
  ) as state
  where state."isBeingWritten" or state.closes::timestamp + interval '3 days' > ${now()}::timestamptz at time zone 'UTC')`;

export const stillOn = (exams: SatExams, nowMs: number): SatExam[] =>
  (exams ?? []).filter(
    ({ closes, zone, extraMinutes, isBeingWritten }) =>
      isBeingWritten || nowMs < momentOf(closes, storedZone(zone), 'due') + extraMinutes * minuteMs,
  );

/** It costs a page another statement, so ask only for someone who has work on an own kata. */
export async function listStillOn(accountId: string): Promise<SatExam[]> {
  const [{ sat }] = await database().$select<[{ sat: SatExams }]>`select ${satExams(accountId)} as sat`;
  return stillOn(sat, now().getTime());
}
