/** What a change to an exam leaves as it is, so that the course form can say so. Checks no policy. */
import { database } from '#server/database.ts';

export interface ExamUse {
  /** How many learners are sitting it now, and how many have ever started it. */
  writing: number;
  started: number;
  otherWindows: number;
}

/** By kata, also for one that is no longer an exam: its sittings and windows count again if it becomes one. */
export async function readExamUses(cohortId: string): Promise<Map<string, ExamUse>> {
  const rows = await database().$queryRaw<(ExamUse & { kata: string })[]>`
    select kata, coalesce(writing, 0) as writing, coalesce(started, 0) as started, coalesce(others, 0) as "otherWindows"
    from (
      select kata, count(*) filter (where "endedAt" is null)::int as writing, count(distinct "accountId")::int as started
      from "Attempt" where "examCohortId" = ${cohortId}::uuid and sitting is not null group by kata
    ) as sittings full join (
      select kata, count(*)::int as others from "ExamWindow" where "cohortId" = ${cohortId}::uuid group by kata
    ) as windows using (kata)`;
  return new Map(rows.map(({ kata, ...use }) => [kata, use]));
}
