/** Who sits a cohort's exams, and who has sat them. Nothing here shows their work. */
import { reopenHoursMax } from '#contract/teaching/reopening.ts';
import { hourMs } from '#contract/time-units.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { now } from '#domain/clock.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { CohortReader } from '../access/reader.ts';
import { isSittingIn } from '../access/sharing.ts';

const { sql, empty } = Prisma;

export interface Sitting {
  id: string;
  assignment: string;
  kata: string;
  deadlineAt: Date;
  accountId: string;
  name: string;
  /** False if they have since become an instructor, or their account was removed. A former learner is one. */
  isLearner: boolean;
}

interface SittingFilter {
  assignment?: string;
  attempts?: readonly string[];
  /** A sitting runs until its row says otherwise, even if its time is up. */
  onlyRunning?: true;
}

/** By account, and each learner's in the order that they sat them. */
export const listSittings = (
  cohort: CohortReader,
  { assignment, attempts, onlyRunning }: SittingFilter,
): Promise<Sitting[]> => cohort.select`
  select a.id, assignment, kata, "deadlineAt", "accountId", name, "removedAt" is null and exists (
    select from "Membership" where "cohortId" = a."examCohortId" and "accountId" = a."accountId" and role = 'learner'
  ) as "isLearner"
  from "Attempt" a join "Account" on "Account".id = "accountId"
  where ${isSittingIn(cohort)} ${onlyRunning ? sql`and "endedAt" is null` : empty}
    ${assignment === undefined ? empty : sql`and assignment = ${assignment}`}
    ${attempts ? sql`and a.id in (select unnest(${uuids(attempts)}))` : empty}
  order by "accountId", sitting`;

/** A running sitting holds up some changes to its cohort. */
export const listRunningSittings = (cohort: CohortReader, assignment?: string): Promise<Sitting[]> =>
  listSittings(cohort, { assignment, onlyRunning: true });

/** Whether anyone is sitting one of this cohort's exams. */
export const hasRunningSitting = (cohortId: Prisma.Sql): Prisma.Sql => sql`exists (
  select from "Attempt" where "examCohortId" = ${cohortId} and sitting is not null and "endedAt" is null)`;

/** A query for the katas of this cohort's sittings. */
export const satKatas = (cohortId: Prisma.Sql): Prisma.Sql =>
  sql`select kata from "Attempt" where "examCohortId" = ${cohortId} and sitting is not null`;

/** Whom a change to an assignment reaches, and whom it does not, so that its form can say so. */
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
export async function readUses(cohort: CohortReader): Promise<Map<string, Use>> {
  const recently = new Date(now().getTime() - reopenHoursMax * hourMs);
  const rows = await cohort.database.$queryRaw<(Use & { id: string })[]>`
    select id, coalesce(writing, 0) as writing, coalesce(started, 0) as started, "lastStart",
      coalesce("ranOut", 0) as "ranOut", coalesce(reopenable, 0) as reopenable, coalesce(others, 0) as "otherWindows"
    from (
      select assignment as id, count(*)::int as started,
        count(*) filter (where "endedAt" is null)::int as writing,
        max("startedAt") filter (where "endedAt" is null) as "lastStart",
        count(*) filter (where "end" = 'expired')::int as "ranOut",
        count(*) filter (where "end" = 'expired' and "endedAt" >= ${recently}::timestamptz)::int as reopenable
      from (
        select distinct on (assignment, "accountId") assignment, "startedAt", "endedAt", "end" from "Attempt" a
        where ${isSittingIn(cohort)} order by assignment, "accountId", sitting desc
      ) as latest group by assignment
    ) as sittings full join (
      select kata as id, count(*)::int as others from "ExamWindow" where "cohortId" = ${cohort.id}::uuid group by kata
    ) as windows using (id)`;
  return new Map(rows.map(({ id, ...use }) => [id, use]));
}
