/** Finds the work that cannot earn its partial credit until `regrade` supplies its stages. Checks no policy. */
import { graceMs } from '#contract/attempt/attempt.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { database } from '#server/database.ts';

/** An own kata's stages stay once a learner has begun it, so its verdicts never lack them. */
const todaysStages = JSON.stringify(Object.fromEntries(publicKatas.all.map(({ slug, stages }) => [slug, stages])));

/**
 * By kata: how many of the cohort's graded learners have a timed failure whose verdict lacks today's stages. The note
 * must end after a regrade, so this skips a verdict that it has left alone, and a crash, which may have no stages today.
 */
export async function countUnstaged(cohortId: string): Promise<Map<string, number>> {
  const rows = await database().$queryRaw<{ kata: string; learners: number }[]>`
    select s.kata, count(distinct m."accountId")::int as learners
    from "Membership" m
    join "Account" learner on learner.id = m."accountId" and learner."removedAt" is null
    join "Attempt" a on a."accountId" = m."accountId" and a.mode <> 'practice'
    join "Submission" s on s."attemptId" = a.id and s."createdAt" <= a."deadlineAt" + ${graceMs} * interval '1 ms'
    where m."cohortId" = ${cohortId}::uuid and m.role = 'learner' and m."sharesSince" is not null
      and (m."leftAt" is null or (m."gradesStaySince" is not null and s."createdAt" < m."leftAt"))
      and s.outcome = 'failed' and s."judgedPart" is null and not (s.outline->'stages') @> (${todaysStages}::jsonb->s.kata)
      and not exists (
        select from "Regrade" r where "submissionId" = s.id and "stagesCompared" and r.pass is null and "addedAt" is null)
    group by s.kata`;
  return new Map(rows.map(({ kata, learners }) => [kata, learners]));
}
