/** Narrows an export to the work that a cohort sees. cohort/kept-work.ts has the same rule for pages. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import { sharesGrades } from '#domain/grade/read-enrolments.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Member } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';

export interface NamedWork {
  kata: string;
  /** Null unless the kata is this cohort's own. */
  kataName: string | null;
}

/** Whether it is on another cohort's own kata, so that this one sees only that the attempt exists. */
export const isElsewhere = ({ kata, kataName }: NamedWork): boolean => kataName === null && isOwnKata(kata);

/**
 * Joins the attempts `a` to `shown`, whose `since` and `until` bound the work. A member's are infinite. A former learner
 * has `hasLeft`, and only attempts at the course's katas. A sitting of the cohort's exams has `ownSitting` and
 * `ownExam`, and shows whole. An attempt at one of the cohort's own katas has `kataName`.
 */
export async function joinShown(learners: readonly Member[], cohortId: string): Promise<Prisma.Sql> {
  const { assignments } = await readCourse(database(), cohortId);
  return Prisma.sql`join "Membership" m on m."accountId" = a."accountId" and m."cohortId" = ${cohortId}::uuid
    and m."accountId" = any(${learners.map(({ id }) => id)}::uuid[])
  left join (select slug as "ownSlug", name as "kataName" from "OwnKata" where "cohortId" = ${cohortId}::uuid) as own
    on "ownSlug" = a.kata
  cross join lateral (select case when a."examCohortId" = m."cohortId" then a.sitting end as "ownSitting") as exam
  cross join lateral (
    select m."leftAt" is not null and "ownSitting" is null as "hasLeft",
      case when "ownSitting" is not null then a.assignment end as "ownExam"
  ) as stay
  join lateral (
    select case when "hasLeft" then m."joinedAt" else '-infinity' end as since,
      case when "hasLeft" then m."leftAt" else 'infinity' end as until
  ) as shown on "ownSitting" is not null
    or ${sharesGrades} and (not "hasLeft" or a.kata = any(${assignments.map(({ kata }) => kata)}::text[]))`;
}
