/** What a cohort can see of its learners' work outside one exam, so that a resit need not ask what they have just learnt. */
import { ms } from '#domain/bulk-sql.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { isKataKnownTo } from '../access/private-work.ts';
import type { CohortReader } from '../access/reader.ts';
import { isLearning, isSittingIn, sharesWork } from '../access/sharing.ts';

export interface Practice {
  accountId: string;
  kata: string;
  /** Their latest start, save or submission, and below it their latest pass. Both are in ms since 1970. */
  lastMs: number;
  passedMs: number | null;
}

/**
 * One per learner and kata. A learner who does not share their work has still agreed, by sitting an exam, that the cohort
 * sees that sitting, and whether they have practised its kata since.
 */
export const listPractice = (cohort: CohortReader, assignment: string): Promise<Practice[]> => cohort.database
  .$queryRaw`
  select a."accountId", a.kata, ${ms('max(greatest(a."startedAt", saved.at, submitted.at))')} as "lastMs",
    ${ms('max(submitted."passedAt")')} as "passedMs"
  from "Membership" m join "Attempt" a on a."accountId" = m."accountId"
  left join lateral (select "savedAt" as at from "Draft" where "attemptId" = a.id order by revision desc limit 1) as saved on true,
  lateral (select max("createdAt") as at, max("createdAt") filter (where outcome = 'passed' and (${sharesWork} or ${isSittingIn(cohort)})) as "passedAt"
    from "Submission" where "attemptId" = a.id) as submitted
  where m."cohortId" = ${cohort.id}::uuid and ${isLearning} and ${isKataKnownTo(cohort, Prisma.sql`a.kata`)}
    and case when ${isSittingIn(cohort)} then a.assignment <> ${assignment} else ${sharesWork} or exists (
      select from "Attempt" sat where (sat."accountId", sat.kata) = (a."accountId", a.kata) and sat.number < a.number
        and sat."examCohortId" = m."cohortId" and sat.sitting is not null) end
  group by a."accountId", a.kata`;
