/** What the room says about one learner. Pure. */
import type { ZoneClock } from '#app/(teach)/cohorts/_activity/zone-clock.ts';
import { counted } from '#contract/text/counted.ts';
import type { Room, RoomRow } from '#server/summaries/room/select-room.ts';

export function stateWords(row: RoomRow, stages: Room['stages'], clock: ZoneClock): string {
  const { place, window, sittings, minutesAdded, grade } = row;
  const resit = sittings > 1 && 'Resit';
  const other = row.otherStages !== null && 'Another kata';
  switch (place.kind) {
    case 'writing':
      return listed(
        resit,
        other,
        stageWords(row, row.otherStages ?? stages),
        minutesAdded > 0 && `${minutesAdded} min added`,
      );
    case 'done':
      return listed(
        resit,
        other,
        `${place.by === 'learner' ? 'Finished' : 'Time ran out'} ${clock.time(place.endedMs)}`,
        grade !== null && !grade.pending && (grade.sitting ?? sittings) < sittings && 'The earlier grade stands',
        grade?.isAdjusted === true && 'Adjusted',
      );
    case 'not-started':
    case 'absent':
      return listed(
        window !== null && `${sittings > 0 ? 'Resit' : 'Window'}: ${clock.window(window)}`,
        other,
        minutesAdded > 0 && `${minutesAdded} min of extra time`,
      );
  }
}

function stageWords({ stage }: RoomRow, stages: Room['stages']): string {
  if (stage === null) return 'No stage judged yet';
  return stage === 'passed' ? 'Passed' : `Stage ${stage + 1} of ${stages.length}: ${stages[stage]}`;
}

export const heldBackWords: Record<NonNullable<RoomRow['heldBack']>, { short: string; risk: string }> = {
  unlinked: {
    short: 'Account not linked',
    risk: 'Their account isn’t linked to the platform, so they may have a second one in this room. If they can, have them click a link there instead.',
  },
  'no-section': {
    short: 'Section unknown',
    risk: 'The site doesn’t know their section, so they would sit in the usual window. If that isn’t theirs, give them a section on the class list instead.',
  },
  'maybe-sat': {
    short: 'May have sat it already',
    risk: 'An unlinked account has begun this exam, and they have its name or have joined since. Check that it isn’t theirs.',
  },
};

/** What an instructor may want to ask them about. */
export const cautionWords = ({ place, arrival, hasLeft, heldBack }: RoomRow, clock: ZoneClock): string =>
  listed(
    place.kind === 'writing' && place.silentMs !== null && `Silent since ${clock.time(place.silentMs)}`,
    arrival !== null &&
      `${arrival.kind === 'joined' ? 'Joined' : 'Rejoined'} during the window (${clock.time(arrival.atMs)})`,
    heldBack !== undefined && heldBackWords[heldBack].short,
    hasLeft && 'Left the cohort',
  );

/** Points that may still rise are never shown as a figure. */
export function resultWords({ grade, isExempt }: RoomRow, outOf: number): string {
  if (grade === null || isExempt) return '';
  if (grade.pending === 'our-error') return 'Internal error';
  return grade.pending ? 'Being judged' : `${grade.points} of ${counted(outOf, 'point')}`;
}

const listed = (...parts: (string | false)[]): string => parts.filter(Boolean).join(' · ');
