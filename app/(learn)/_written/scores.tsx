/** The sum of an instructor's marks on a text, and how its claims fared. */
import { linesPerText } from '#content/course/marked.ts';
import { claimCountWords } from '#content/katas/outage-postmortem/claims.ts';
import { sumOfMarks, type Marks } from '#content/prose/rubric.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';

const marksWords = (marks: Marks): string => `${sumOfMarks(marks)} of ${linesPerText} marks.`;

export function Scores({ writing: { kind, state, claims, marks, reviews, cohorts } }: { writing: WritingDetail }) {
  const isMarked =
    kind !== 'explanation' && 'review' in state && !state.review.selfAssessed && Object.keys(marks).length > 0;
  if (!claims && !isMarked) return null;
  const disagreeing = cohorts.flatMap(({ id, name }) => {
    const own = reviews.findLast(({ cohortIds }) => cohortIds.includes(id));
    return own && sumOfMarks(own.marks) !== sumOfMarks(marks) ? { id, name, marks: own.marks } : [];
  });
  return (
    <>
      <p className="mt-3 font-medium">
        {isMarked && marksWords(marks)} {claims && claimCountWords(claims)}
      </p>
      {disagreeing.map((cohort) => (
        <p key={cohort.id} className="text-13 wrap-anywhere text-ink-2">
          In “<bdi>{visibleText(cohort.name)}</bdi>”, it has {marksWords(cohort.marks)}
        </p>
      ))}
    </>
  );
}
