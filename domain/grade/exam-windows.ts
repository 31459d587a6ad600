/** Finds the learners whom an exam's other windows are for, and turns a window's dates into instants. */
import type { ExamWindow } from '#content/course/enrolment.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { listsSectionSql } from '../cohort/lists-section.ts';
import { momentOf } from '../cohort/moment-of.ts';

export interface StoredWindow extends Pick<ExamWindow, 'kata' | 'sitting'> {
  opens: string;
  closes: string;
}

export const windowOf = ({ kata, opens, closes, sitting }: StoredWindow, zone: string): ExamWindow => ({
  kata,
  opensMs: momentOf(opens, zone, 'opens'),
  closesMs: momentOf(closes, zone, 'due'),
  sitting,
});

/**
 * A table with a row per window and learner. If an account has used two invitations, its section is the one that
 * app/_server/cohorts/roster/sections.ts reads.
 */
export const learnersWindows = Prisma.sql`(
  select "cohortId", "accountId", kata, opens, closes, sitting, 0 as rank from "ExamWindow" where "accountId" is not null
  union all
  select "cohortId", entry."accountId", kata, opens, closes, sitting, case when cell = section then 1 else 2 end
  from "ExamWindow" join (
    select distinct on ("cohortId", "accountId") "cohortId", "accountId", section as cell from "Invitation"
    where "accountId" is not null
    order by "cohortId", "accountId", "unlistedAt" desc nulls first, "invitedAt" desc, id desc
  ) as entry using ("cohortId")
  where section is not null and ${listsSectionSql(Prisma.sql`cell`, Prisma.sql`section`)}
) as windows`;

/**
 * A learner's first window in this order applies: their own, then one for their whole cell on the roster, then the
 * latest of their sections'. An instructor can admit a learner who was made to wait, but cannot undo an early start.
 */
export const windowPrecedence = Prisma.sql`rank, opens desc, closes desc`;
