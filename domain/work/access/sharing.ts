/**
 * Whose work a cohort sees, and through it the people who manage the cohort:
 *
 * - all work of a member who has consented to share it;
 * - what a former member submitted for its set katas while they were a member, if they consented to that. An attempt's
 *   page is no part of it, because it shows drafts and later work;
 * - its own sittings, drafts and all: the learner consented to that by starting one.
 *
 * The conditions in this file are on a membership `m`.
 */
import { requiredKatas } from '#content/standing/required-katas.ts';
import { ownPrefix } from '#contract/folder/own-slug.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import type { CohortReader, Person, Viewer } from './reader.ts';

const { sql } = Prisma;

/** The cohort sees that such a learner has an attempt open, and reviews their texts, even without their consent. */
export const isLearning = sql`(m.role = 'learner' and m."leftAt" is null)`;

export const sharesWork = sql`(${isLearning} and m."sharesSince" is not null)`;

/** Whether the cohort sees more of a present or former learner than its exams. */
export const sharesGrades = sql`(m.role = 'learner' and m."sharesSince" is not null
  and (m."leftAt" is null or m."gradesStaySince" is not null))`;

/** Whether the attempt `a` is one of the cohort's own sittings. It needs no membership, and leaves out trials. */
export const isSittingIn = ({ id }: CohortReader): Prisma.Sql =>
  sql`a."examCohortId" = ${id}::uuid and a.sitting is not null`;

/** Whether the cohort sets the kata of the attempt `a` today, as `rowsOf` in content/course/course.ts has it. */
const setsKata = sql`(exists (select from "Assignment" where "cohortId" = m."cohortId" and kata = a.kata and "isSet")
    and (a.kata = any(${publicKatas.all.map(({ slug }) => slug)}::text[]) or starts_with(a.kata, ${ownPrefix}))
  or a.kata = any(${[...requiredKatas]}::text[])
    and not exists (select from "Assignment" where "cohortId" = m."cohortId" and id = a.kata))`;

/**
 * Keeps the attempts `a` of which the cohort sees anything. `since` and `until` bound the work that it sees, and are
 * infinite unless the learner `hasLeft`. A sitting of the cohort's exams has `ownSitting` and `ownExam`.
 */
export const joinShown = sql`
  cross join lateral (select case when a."examCohortId" = m."cohortId" then a.sitting end as "ownSitting") as exam
  cross join lateral (
    select m."leftAt" is not null and "ownSitting" is null as "hasLeft",
      case when "ownSitting" is not null then a.assignment end as "ownExam"
  ) as stay
  join lateral (
    select case when "hasLeft" then m."joinedAt" else '-infinity' end as since,
      case when "hasLeft" then m."leftAt" else 'infinity' end as until
  ) as shown on "ownSitting" is not null or ${sharesGrades} and (not "hasLeft" or ${setsKata})`;

/** After `joinShown`: whether the cohort sees work that was submitted `at` this time. Null asks for the whole attempt. */
export const isShown = (at: Prisma.Sql | null): Prisma.Sql =>
  at === null ? sql`not "hasLeft"` : sql`(${at} >= since and ${at} < until)`;

/** Whether the cohort is open, and this person instructs it or is an operator. */
export const isManagedBy = ({ id, operator }: Person): Prisma.Sql => sql`exists (
  select from "Cohort" where id = m."cohortId" and "closedAt" is null ${
    operator
      ? Prisma.empty
      : sql`and id in (
        select "cohortId" from "Membership" where "accountId" = ${id}::uuid and role = 'instructor' and "leftAt" is null)`
  })`;

/** A query for the ids of the learners who share their work with an open cohort, without removed accounts. */
export const sharingIds = ({ id }: CohortReader): Prisma.Sql => sql`
  select m."accountId" from "Membership" m
  join "Cohort" c on c.id = m."cohortId" and c."closedAt" is null
  join "Account" learner on learner.id = m."accountId" and learner."removedAt" is null
  where m."cohortId" = ${id}::uuid and ${sharesWork}`;

/** A learner whose work a viewer sees, and the cohort through which they see it. */
export interface WorkOwner {
  id: string;
  name: string;
  cohort: { id: string; name: string };
  /** Whether they have left it, so that their attempts' pages are closed to the viewer. */
  left: boolean;
  /** The exam's assignment, if the viewer sees this work only because it is part of a sitting. */
  exam?: string;
}

/** An attempt. A text leaves out the exam, because an argument's later versions are no part of a sitting. */
type SharedWork = Pick<Attempt, 'accountId' | 'kata'> &
  Partial<Pick<Attempt, 'examCohortId' | 'assignment' | 'sitting'>>;

/**
 * Null unless another person's work is shared with the viewer. `at` is as in `isShown`. Of several cohorts, it picks
 * the one that the learner joined last, then the exam's, then the one that they left last.
 */
export async function selectWorkOwner(viewer: Viewer, work: SharedWork, at: Date | null): Promise<WorkOwner | null> {
  const { accountId, kata, examCohortId = null, assignment = null, sitting = null } = work;
  const [row] = await viewer.select<(Omit<WorkOwner, 'exam'> & { exam: string | null })[]>`
    select learner.id, learner.name, json_build_object('id', c.id, 'name', c.name) as cohort, "hasLeft" as "left",
      case when not ${sharesWork} then "ownExam" end as exam
    from (values (${kata}::text, ${examCohortId}::uuid, ${assignment}::text, ${sitting}::int))
      as a (kata, "examCohortId", assignment, sitting)
    join "Membership" m on m."accountId" = ${accountId}::uuid and ${isManagedBy(viewer)} ${joinShown}
    join "Cohort" c on c.id = m."cohortId" join "Account" learner on learner.id = m."accountId"
    where ${isShown(at && sql`${at}::timestamptz`)}
    order by ${sharesWork} desc, "hasLeft", m."leftAt" desc, m."joinedAt" desc limit 1`;
  return row ? { ...row, exam: row.exam ?? undefined } : null;
}

async function managesMember(viewer: Viewer, accountId: string, condition: Prisma.Sql): Promise<boolean> {
  if (viewer.id === accountId) return false;
  const rows = await viewer.select<unknown[]>`
    select 1 from "Membership" m where m."accountId" = ${accountId}::uuid and ${isManagedBy(viewer)} and ${condition}`;
  return rows.length > 0;
}

/** Whether another person shares all their attempts, submissions and standing with the viewer. */
export const seesAllWork = (viewer: Viewer, accountId: string): Promise<boolean> =>
  managesMember(viewer, accountId, sharesWork);

/** Whether they do, or have left work with one of the viewer's cohorts, or have sat one of its exams. */
export const seesSomeWork = (viewer: Viewer, accountId: string): Promise<boolean> =>
  managesMember(
    viewer,
    accountId,
    sql`(${sharesGrades} or exists (
      select from "Attempt" where "accountId" = m."accountId" and "examCohortId" = m."cohortId" and sitting is not null))`,
  );
