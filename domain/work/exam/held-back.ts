/** Where a platform is a cohort's only way in, some learners start an exam only once staff have admitted them. */
import { platformToLink, unresolvedIn } from '#domain/platform/unlinked.ts';
import { onlyWayIn } from '#domain/platform/ways-in.ts';
import type { CohortReader } from '../access/reader.ts';
import { isAmong } from '#domain/bulk-sql.ts';

export type HeldBack =
  /** Their account may be anybody's second. */
  | 'unlinked'
  /** Sections sit this exam at different times, and nothing says which one is theirs. */
  | 'no-section'
  /** They joined after an unlinked account had begun this exam, and may be its owner. */
  | 'newcomer';

/** By account id. Somebody who has begun the exam is never held back. `among` narrows them to some accounts. */
export async function readHeldBack(
  cohort: CohortReader,
  assignment: string,
  among?: readonly string[],
): Promise<Map<string, HeldBack>> {
  const rows = await cohort.select<{ id: string; reason: HeldBack | null }[]>`
    with sitting as (
      select "accountId", "startedAt" from "Attempt"
      where "examCohortId" = ${cohort.id}::uuid and assignment = ${assignment} and sitting is not null
    ), other as (
      select "accountId", section from "ExamWindow" where "cohortId" = ${cohort.id}::uuid and kata = ${assignment})
    select m."accountId" as id, case
      when ${platformToLink} is not null then 'unlinked'
      when exists (select from other where section is not null)
        and not exists (select from other where "accountId" = m."accountId")
        and not exists (select from "Invitation" where "cohortId" = c.id and "accountId" = m."accountId"
          and (section is not null or not "followsPlatform")) then 'no-section'
      when m."joinedAt" > (select min("startedAt") from sitting
        where "accountId" in (select id from (${unresolvedIn(cohort.id)}) as unresolved)) then 'newcomer' end as reason
    from "Membership" m join "Cohort" c on c.id = m."cohortId"
    where c.id = ${cohort.id}::uuid and ${onlyWayIn} is not null and ${isAmong('m."accountId"', among)}
      and role = 'learner' and "leftAt" is null and not admitted and m."accountId" not in (select "accountId" from sitting)`;
  return new Map(rows.flatMap(({ id, reason }) => (reason ? [[id, reason]] : [])));
}
