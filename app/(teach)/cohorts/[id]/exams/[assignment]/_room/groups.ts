/** Sorts the room's learners into groups, with those who need an instructor first. Pure. */
import { searchFor } from '#app/(teach)/cohorts/_board/board-view.ts';
import { listsSection } from '#contract/roster/sections.ts';
import type { Done, RoomRow, Writing } from '#server/summaries/room/select-room.ts';

export const groups = ['silent', 'writing', 'not-started', 'absent', 'done', 'exempt'] as const;
export type Group = (typeof groups)[number];

export const groupTitles: Record<Group, string> = {
  silent: 'Silent',
  writing: 'Writing',
  'not-started': 'Not started',
  absent: 'Absent',
  done: 'Done',
  exempt: 'Exempt',
};

export function groupOf({ place, isExempt }: RoomRow): Group {
  if (place.kind === 'writing') return place.silentMs === null ? 'writing' : 'silent';
  return isExempt ? 'exempt' : place.kind;
}

const needsLook = ({ arrival, heldBack, grade }: RoomRow): boolean =>
  arrival !== null || heldBack !== undefined || grade?.pending === 'our-error';

/** A long group shows only its first rows, so those that need a look come first. */
export const inGroup = (rows: readonly RoomRow[], group: Group): RoomRow[] =>
  rows.filter((row) => groupOf(row) === group).sort((one, other) => Number(needsLook(other)) - Number(needsLook(one)));

export type WritingRow = RoomRow & { place: Writing };
export type DoneRow = RoomRow & { place: Done };

export const isWriting = (row: RoomRow): row is WritingRow => row.place.kind === 'writing';
export const canReopen = (row: RoomRow): row is DoneRow => row.place.kind === 'done' && row.place.isRecent;

/** Each is empty for everyone. */
export interface Filter {
  section: string;
  find: string;
}

type Person = Pick<RoomRow, 'name' | 'section'>;

export function matching<One extends Person>(people: readonly One[], { section, find }: Filter): One[] {
  const finds = searchFor(find);
  return people.filter((one) => (section === '' || listsSection(one.section, section)) && finds(one.name));
}
