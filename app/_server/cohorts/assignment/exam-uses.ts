/** Whom a change to an assignment reaches, and whom it does not, so that its form can say so. Checks no policy. */
import { reopenHoursMax } from '#contract/teaching/reopening.ts';
import { hourMs } from '#contract/time-units.ts';
import type { Reading } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';

export interface Use {
  /** How many learners are sitting it now, and how many have ever started it. */
  writing: number;
  started: number;
  /** The latest start among those who are sitting it. */
  lastStart: Date | null;
  /** How many ran out of time in their latest sitting, and how many of those did so recently enough to reopen it. */
  ranOut: number;
  reopenable: number;
  otherWindows: number;
}

/** By assignment, also for one that is no longer an exam: its sittings count again if it becomes one. */
export async function readUses(reading: Reading, cohortId: string): Promise<Map<string, Use>> {
  const recently = new Date(now().getTime() - reopenHoursMax * hourMs);
  const rows = await reading.$queryRaw<(Use & { id: string })[]>`
    select id, coalesce(writing, 0) as writing, coalesce(started, 0) as started, "lastStart",
      coalesce("ranOut", 0) as "ranOut", coalesce(reopenable, 0) as reopenable, coalesce(others, 0) as "otherWindows"
    from (
      select assignment as id, count(*)::int as started,
        count(*) filter (where "endedAt" is null)::int as writing,
        max("startedAt") filter (where "endedAt" is null) as "lastStart",
        count(*) filter (where "end" = 'expired')::int as "ranOut",
        count(*) filter (where "end" = 'expired' and "endedAt" >= ${recently}::timestamptz)::int as reopenable
      from (
        select distinct on (assignment, "accountId") assignment, "startedAt", "endedAt", "end" from "Attempt"
        where "examCohortId" = ${cohortId}::uuid and sitting is not null order by assignment, "accountId", sitting desc
      ) as latest group by assignment
    ) as sittings full join (
      select kata as id, count(*)::int as others from "ExamWindow" where "cohortId" = ${cohortId}::uuid group by kata
    ) as windows using (id)`;
  return new Map(rows.map(({ id, ...use }) => [id, use]));
}
