/** Whom a change to an assignment reaches, and whom it does not, so that its form can say so. Checks no policy. */
import { database } from '#server/database.ts';

export interface Use {
  /** How many learners are sitting it now, and how many have ever started it. */
  writing: number;
  started: number;
  /** The latest start among those who are sitting it. */
  lastStart: Date | null;
  otherWindows: number;
}

/** By assignment, also for one that is no longer an exam: its sittings count again if it becomes one. */
export async function readUses(cohortId: string): Promise<Map<string, Use>> {
  const rows = await database().$queryRaw<(Use & { id: string })[]>`
    select id, coalesce(writing, 0) as writing, coalesce(started, 0) as started, "lastStart",
      coalesce(others, 0) as "otherWindows"
    from (
      select assignment as id, count(distinct "accountId")::int as started,
        count(*) filter (where "endedAt" is null)::int as writing,
        max("startedAt") filter (where "endedAt" is null) as "lastStart"
      from "Attempt" where "examCohortId" = ${cohortId}::uuid and sitting is not null group by assignment
    ) as sittings full join (
      select kata as id, count(*)::int as others from "ExamWindow" where "cohortId" = ${cohortId}::uuid group by kata
    ) as windows using (id)`;
  return new Map(rows.map(({ id, ...use }) => [id, use]));
}
