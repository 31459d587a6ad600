/** What a cohort's instructors have written, for their own pages. */
import type { Notice } from '#contract/teaching/announcements.ts';
import { currentNotice } from '#domain/work/access/own-courses.ts';
import type { ManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';

export async function selectOptionalNotice({ id }: ManagedCohort): Promise<Notice | null> {
  return currentNotice(
    await database().cohort.findUniqueOrThrow({ where: { id }, select: { notice: true, noticeAt: true } }),
  );
}

export const listRuleNotes = ({ id }: ManagedCohort, kata: string): Promise<{ rule: string; text: string }[]> =>
  database().ruleNote.findMany({
    where: { cohortId: id, kata },
    select: { rule: true, text: true },
    orderBy: { rule: 'asc' },
  });
