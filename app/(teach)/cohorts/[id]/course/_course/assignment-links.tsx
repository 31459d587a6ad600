/** Where an assignment leads. */
import { OtherDatesButton } from '#app/(teach)/cohorts/_windows/other-dates-button.tsx';
import type { Entry } from '#server/cohorts/assignment/select-course.ts';
import { resultsAddress } from '#server/summaries/board/results-address.ts';
import { roomAddress } from '#server/summaries/room/address.ts';
import { Link } from '#ui/controls/link.tsx';

export function AssignmentLinks({ cohort, entry: { id, kata, terms } }: { cohort: string; entry: Entry }) {
  return (
    <>
      {terms.supervised && (
        <>
          <Link href={`/katas/${kata}?exam=${cohort}&assignment=${id}`}>Try it</Link>
          <Link href={roomAddress(cohort, id)}>Exam room</Link>
        </>
      )}
      <Link href={resultsAddress(cohort, id)}>Results</Link>
      <OtherDatesButton cohort={cohort} assignment={id} look="ghost" />
    </>
  );
}
