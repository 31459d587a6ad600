/** An assignment's title, kata and window, and the ways to change them. */
import { SubpageHead } from '#app/(teach)/cohorts/_cohort/subpage-head.tsx';
import { OtherDatesButton } from '#app/(teach)/cohorts/_windows/other-dates-button.tsx';
import { dateNames, fieldOf } from '#content/course/terms.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { counted } from '#contract/text/counted.ts';
import { wallWords } from '#contract/text/wall-time.ts';
import { now } from '#domain/clock.ts';
import type { Results } from '#server/summaries/results/select-results.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';

export function ResultsHead({ cohort, assignment }: Results) {
  const { id, kata, definition, title, points, supervised } = assignment;
  const dates = dateNames.flatMap((name) => {
    const wall = assignment[name];
    return wall === null ? [] : `${fieldOf(name).label} ${wallWords(wall, now().toISOString())}`;
  });
  return (
    <header className="flex flex-wrap items-end gap-2">
      <div className="min-w-0 grow basis-80 wrap-anywhere">
        <SubpageHead cohort={cohort} title={`Results: ${visibleText(title)}`} />
        <p className="mt-1 text-ink-2">
          {supervised ? 'Exam' : 'Homework'} on{' '}
          <Link href={`/katas/${kata}`}>
            <bdi>{definition.title}</bdi>
          </Link>
          , for {counted(points, 'point')}. {dates.length > 0 && `${dates.join(' · ')} (${placeOf(cohort.timeZone)})`}
        </p>
      </div>
      {cohort.leads && (
        <Link href={`/cohorts/${cohort.id}/course?edit=${id}`} className={buttonClass()}>
          Edit
        </Link>
      )}
      <OtherDatesButton cohort={cohort.id} assignment={id} />
      {supervised && (
        <Link href={roomAddress(cohort.id, id)} className={buttonClass()}>
          Exam room
        </Link>
      )}
    </header>
  );
}
