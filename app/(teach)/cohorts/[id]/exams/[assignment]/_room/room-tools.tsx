'use client';
/** The search, the choice of a section, and what an instructor does for everyone in that section. */
import { NoticeButton } from '#app/(teach)/cohorts/_announce/notice-button.tsx';
import { FindField } from '#app/(teach)/cohorts/_forms/find-field.tsx';
import { SectionSelect } from '#ui/controls/select.tsx';
import { sectionsAmong } from '#contract/roster/sections.ts';
import type { Room } from '#server/summaries/room/select-room.ts';
import { Button } from '#ui/controls/button.tsx';
import { canReopen, isWriting, matching, type Filter } from './groups.ts';
import type { Asked } from './room-dialog.tsx';

interface RoomToolsProps {
  room: Room;
  notice: string;
  filter: Filter;
  onFilter: (filter: Filter) => void;
  onAsk: (asked: Asked) => void;
}

export function RoomTools({ room, notice, filter, onFilter, onAsk }: RoomToolsProps) {
  const { section, find } = filter;
  // The chosen section stays on offer even if a new roster has emptied it.
  const sections = sectionsAmong(
    [...room.rows, ...room.unjoined].map((one) => one.section),
    [section],
  );
  const everyone = matching(room.rows, { section, find: '' });
  const writing = everyone.filter(isWriting);
  const ranOut = everyone.filter(canReopen).filter(({ place }) => place.by === 'deadline');
  return (
    <div className="room-tools">
      <div className="room-buttons">
        <NoticeButton cohort={room.cohort.id} saved={notice} />
        {writing.length + ranOut.length > 0 && (
          <Button onClick={() => onAsk({ kind: 'time-for-all', writing, ranOut, section })}>More time for all</Button>
        )}
      </div>
      <div className="flex gap-2">
        <SectionSelect
          box="max-w-44"
          sections={sections}
          value={section}
          onChoose={(chosen) => onFilter({ section: chosen, find })}
        />
        <FindField
          label="Find a learner"
          className="min-h-control w-52 min-w-0 grow wide:text-13"
          value={find}
          onType={(typed) => onFilter({ section, find: typed })}
        />
      </div>
    </div>
  );
}
