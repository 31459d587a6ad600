/** Which concepts a cohort misses in the spotting drill. */
import type { MissedConcept } from '#content/concepts/spotting-results.ts';
import { missedConcepts, type AlikeAnswers } from '#content/spotting/missed.ts';
import type { SharingLearner } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';

/** Most missed first. The query returns one row per distinct answer, regardless of how many learners gave it. */
export async function listMissedConcepts(learners: readonly SharingLearner[]): Promise<MissedConcept[]> {
  const rows = await database().$queryRaw<AlikeAnswers[]>`
    select vignette as story, picked, sum(answers)::int as answers, array_agg("accountId"::text) as learners
    from (
      select vignette, picked, "accountId", count(*) as answers
      from "Spotting"
      where "accountId" = any(${learners.map(({ id }) => id)}::uuid[])
      group by vignette, picked, "accountId"
    ) of_each
    group by vignette, picked`;
  return missedConcepts(rows);
}
