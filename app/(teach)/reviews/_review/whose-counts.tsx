/** Says whose review counts in each of the reviewer's cohorts, if another cohort has reviewed the text too. */
import { visibleText } from '#content/words/visible-text.ts';
import type { CohortView, WritingDetail } from '#server/work/writing/queries.ts';

export function WhoseCounts({ writing: { cohorts, reviews } }: { writing: WritingDetail }) {
  return cohorts
    .filter(({ id }) => reviews.some(({ cohortIds }) => cohortIds.length > 0 && !cohortIds.includes(id)))
    .map((cohort) => (
      <p key={cohort.id} className="note mb-4 wrap-anywhere">
        <span>
          <Counted cohort={cohort} />
        </span>
      </p>
    ));
}

function Counted({ cohort: { id, name, review } }: { cohort: CohortView }) {
  const cohort = (
    <>
      “<bdi>{visibleText(name)}</bdi>”
    </>
  );
  if (review === null)
    return <>Another cohort returned this text. That doesn’t count in {cohort}, where your review decides.</>;
  const counted = (
    <>
      <bdi>{visibleText(review.by)}</bdi>’s {review.outcome === 'accepted' ? 'acceptance' : 'return'}
    </>
  );
  return review.cohortIds.includes(id) ? (
    <>
      In {cohort}, {counted} counts. Other cohorts’ reviews don’t change that.
    </>
  ) : (
    <>
      In {cohort}, {counted} from another cohort counts until you review this text.
    </>
  );
}
