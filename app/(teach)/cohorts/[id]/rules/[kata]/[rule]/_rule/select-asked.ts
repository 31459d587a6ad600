/** The rule that the address names. A page and its title share one read. Server only. */
import { cache } from 'react';
import { type CohortRule, selectOptionalRule } from '#server/summaries/board/broken-rules.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { leaveForExam } from '#server/work/visibility/leave-for-exam.ts';

export interface RulePageProps {
  params: Promise<{ id: string; kata: string; rule: string }>;
}

const selectOnce = cache(async (id: string, kata: string, rule: string) => {
  const actor = await requireTeacher();
  await leaveForExam(actor, kata);
  return selectOptionalRule(actor, { id, kata, rule });
});

export async function selectOptionalAsked({ params }: RulePageProps): Promise<CohortRule | null> {
  const { id, kata, rule } = await params;
  return selectOnce(id, kata, rule);
}
