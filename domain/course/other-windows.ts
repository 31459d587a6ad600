/** Finds the learners whom an assignment's other windows are for, and turns a window's dates into instants. */
import type { Dates, WallDates } from '#content/course/course.ts';
import type { OtherWindow } from '#content/course/enrolment.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { listsSectionSql } from '../cohort/lists-section.ts';
import { momentOf } from '#contract/teaching/moment-of.ts';

export type StoredWindow = WallDates & Omit<OtherWindow, keyof Dates>;

export const datesOf = ({ opens, due, closes }: WallDates, zone: string): Dates => ({
  opensMs: opens === null ? null : momentOf(opens, zone, 'opens'),
  dueMs: due === null ? null : momentOf(due, zone, 'due'),
  closesMs: closes === null ? null : momentOf(closes, zone, 'due'),
});

const extensions = Prisma.sql`"extendsUsual", "extendsSection"`;

/** The learners' own windows, and the latest due time that an earlier version stored with their adjustments. */
const personalWindows = Prisma.sql`
  select "cohortId", "accountId", kata as assignment, opens, due, closes, sitting, "otherKata", ${extensions}, 0 as rank
  from "ExamWindow" where "accountId" is not null
  union all (
    select distinct on ("cohortId", "accountId", kata) "cohortId", "accountId", kata, null, due, null, 1, null, ${extensions}, 1
    from "Adjustment" where due is not null order by "cohortId", "accountId", kata, "createdAt" desc, id desc)`;

/** The windows of the sections that `cell` lists, for `entries` with that column, `cohortId` and `accountId`. */
export const sectionsWindows = (entries: Prisma.Sql): Prisma.Sql => Prisma.sql`
  select "cohortId", entry."accountId", kata as assignment, opens, due, closes, sitting, "otherKata", ${extensions},
    case when cell = section then 2 else 3 end as rank
  from "ExamWindow" join (${entries}) as entry using ("cohortId")
  where section is not null and ${listsSectionSql(Prisma.sql`cell`, Prisma.sql`section`)}`;

/**
 * A table with a row per window and learner. If an account has used two invitations, its section is the one that
 * app/_server/cohorts/roster/sections.ts reads.
 */
export const learnersWindows = Prisma.sql`(
  ${personalWindows}
  union all
  ${sectionsWindows(Prisma.sql`
    select distinct on ("cohortId", "accountId") "cohortId", "accountId", section as cell from "Invitation"
    where "accountId" is not null
    order by "cohortId", "accountId", "unlistedAt" desc nulls first, "invitedAt" desc, id desc`)}
) as windows`;

/**
 * A learner's first window in this order applies: their own, then one for their whole cell on the roster, then the
 * latest of their sections'. An instructor can admit a learner who was made to wait, but cannot undo an early start.
 * Homework takes each date separately, in content/course/other-dates.ts.
 */
export const windowPrecedence = Prisma.sql`rank, opens desc nulls last, closes desc nulls last, due desc nulls last`;
