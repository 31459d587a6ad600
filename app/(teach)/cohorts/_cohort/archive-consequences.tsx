/** What an instructor reads before they archive or restore a cohort. */
import { counted } from '#contract/text/counted.ts';
import type { ArchivePreview, RestorePreview } from '#server/summaries/gradebook/caveats.ts';
import { Link } from '#ui/controls/link.tsx';
import { PointChanges } from '#ui/grade/point-changes.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { AffectedNote } from './affected-note.tsx';

export function IfArchived({ cohort, ...preview }: ArchivePreview & { cohort: string }) {
  const { kept, hidden, awaitingReview, awaitingVerdict, notYetDue, pending, unsent } = preview;
  return (
    <>
      {unsent.length > 0 && (
        <p className="note note-ochre block">
          <Link href={`/cohorts/${cohort}/platform`}>Send the zeros now</Link>, and see that {listedNames(unsent)} has
          every grade before you archive. A platform may leave an empty cell out of a total.
        </p>
      )}
      {kept > 0 && (
        <p className="text-ink">
          The grades of {counted(kept, 'learner')} become final as they stand now. You can still see and export them.
        </p>
      )}
      <AffectedNote people={hidden}>
        Export the gradebook first. These learners haven’t agreed that their grades stay, so archiving hides them:
      </AffectedNote>
      <AffectedNote people={awaitingReview}>A review could still raise their points:</AffectedNote>
      <AffectedNote people={awaitingVerdict}>They’re in a timed attempt, or waiting for a verdict:</AffectedNote>
      <AffectedNote people={pending}>
        These points await an exam or a verdict. They’ll stay empty in every file:
      </AffectedNote>
      <AffectedNote people={notYetDue}>
        These assignments aren’t due yet. They’ll stay at 0 points, with no score in the platforms’ files:
      </AffectedNote>
      <p>
        No one will be able to join, and instructors won’t see learners’ work. Learners with no other cohort will see
        the keys and assess themselves, but an exam that you haven’t released stays closed. Nothing is deleted, and you
        can restore the cohort at any time.
      </p>
    </>
  );
}

export function IfRestored({ changes }: RestorePreview) {
  return (
    <>
      <p>People will be able to join again, and instructors will be able to see learners’ work.</p>
      {changes !== null && (
        <div>
          <p>
            Grades will no longer be final, and work done since archiving will count.{' '}
            {changes.length === 0
              ? 'That changes nobody’s points now.'
              : 'Export the final grades first if you need them.'}
          </p>
          <PointChanges groups={changes} />
        </div>
      )}
    </>
  );
}
