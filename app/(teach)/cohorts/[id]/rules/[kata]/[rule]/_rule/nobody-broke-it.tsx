/** Replaces the figures when there is nothing to count, and says why. */
import { counted } from '#contract/text/counted.ts';
import type { CohortRule } from '#server/board/rule.ts';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';

/** `learners` counts those who have submitted the kata. */
export const NobodyBrokeIt = (props: CohortRule & { learners: number }) => (
  <p className="rule-nobody">
    <EmptyRing size={48} /> {reasonFor(props)}
  </p>
);

function reasonFor({ cohort, kata, rule, learners }: CohortRule & { learners: number }): string {
  if (cohort.archived) return 'This cohort is archived. Restore it to see learners’ work.';
  if (rule.bonus) return 'This is a bonus rule. Breaking it doesn’t fail a submission, so no one is counted here.';
  if (learners === 0) return `No submissions for ${kata.title} yet from learners who share their work.`;
  return `No one has broken this rule. ${counted(learners, 'learner')} submitted ${kata.title}.`;
}
