/** What a return means in each of the writer's cohorts, which may disagree. */
import { visibleText } from '#content/words/visible-text.ts';
import type { CohortView, WritingDetail } from '#server/work/writing/queries.ts';

export function InCohorts({ writing }: { writing: WritingDetail }) {
  const { used, pointsIn, forfeit } = writing;
  // key-notes.tsx speaks for the cohorts in which a new version earns nothing.
  const cohorts = writing.cohorts.filter(
    ({ id }) => (used?.mode !== 'practice' || pointsIn.includes(id)) && !forfeit?.cohorts.some((one) => one.id === id),
  );
  return cohorts.map((cohort) => (
    <p key={cohort.id} className="mt-2 text-13 wrap-anywhere text-ink-2">
      In “<bdi>{visibleText(cohort.name)}</bdi>”, {meaningIn(cohort, writing)}.
      {writing.revisionExpiresIn.includes(cohort.id) &&
        cohort.review?.outcome === 'returned' &&
        ' A revision within a week of the return has the date of this version.'}
      {cohort.left && ' You’re no longer in that cohort, so it sees a new version only if you rejoin.'}
    </p>
  ));
}

function meaningIn({ id, review }: CohortView, { kind, reviews, pointsIn, markedIn }: WritingDetail): string {
  if (review?.outcome === 'accepted') return 'it’s still accepted';
  if (markedIn.includes(id) && review?.cohortIds.includes(id))
    return 'this version earns only its marks, until a new one is marked';
  if (kind === 'argument')
    return pointsIn.includes(id) && review?.cohortIds.includes(id)
      ? 'this argument earns no points until you submit a new one'
      : 'this costs you no points';
  if (review === null && reviews.some(({ selfAssessed }) => !selfAssessed)) return 'it’s still awaiting review';
  return `this version ${kind === 'explanation' ? 'doesn’t count' : 'earns no points'}, because only an accepted one does`;
}
