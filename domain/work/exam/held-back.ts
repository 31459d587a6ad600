/** Where a platform is a cohort's only way in, some learners start an exam only once staff have admitted them. */
import { isAmong } from '#domain/bulk-sql.ts';
import { platformToLink, unresolvedIn } from '#domain/platform/unlinked.ts';
import { onlyWayIn } from '#domain/platform/ways-in.ts';
import type { CohortReader } from '../access/reader.ts';

export type HeldBack =
  /** Their account may be anybody's second. */
  | 'unlinked'
  /** Sections sit this exam at different times, and nothing says which one is theirs. */
  | 'no-section'
  /** An unlinked account has begun this exam, and they have its name or have joined since. */
  | 'maybe-sat';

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
    ), doubtful as materialized (
      select name, "startedAt" from (${unresolvedIn(cohort.id)}) as unresolved join sitting on "accountId" = unresolved.id
    ), other as (
      select "accountId", section from "ExamWindow" where "cohortId" = ${cohort.id}::uuid and kata = ${assignment})
    select m."accountId" as id, case
      when ${platformToLink} is not null then 'unlinked'
      when exists (select from other where section is not null)
        and not exists (select from other where "accountId" = m."accountId")
        and not exists (select from "Invitation" where "cohortId" = c.id and "accountId" = m."accountId"
          and (section is not null or not "followsPlatform")) then 'no-section'
      when exists (select from doubtful where "startedAt" < m."joinedAt" or lower(doubtful.name) = lower(own.name))
        then 'maybe-sat' end as reason
    from "Membership" m join "Cohort" c on c.id = m."cohortId" join "Account" own on own.id = m."accountId"
    where c.id = ${cohort.id}::uuid and ${onlyWayIn} is not null and ${isAmong('m."accountId"', among)}
      and role = 'learner' and "leftAt" is null and ${assignment} <> all("admittedTo")
      and m."accountId" not in (select "accountId" from sitting)`;
  return new Map(rows.flatMap(({ id, reason }) => (reason ? [[id, reason]] : [])));
}
