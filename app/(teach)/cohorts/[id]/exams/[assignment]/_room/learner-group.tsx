'use client';
/** One group of the room's learners. Rows come and go, so each button only opens a dialog that names its learner. */
import { TimeLeft } from '#app/(teach)/cohorts/_activity/time-left.tsx';
import type { ZoneClock } from '#app/(teach)/cohorts/_activity/zone-clock.ts';
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { useFirst } from '#app/(teach)/cohorts/_panel/use-first.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import type { Room, RoomRow } from '#server/summaries/room/select-room.ts';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { canReopen, groupTitles, isWriting, type Group } from './groups.ts';
import { LearnerName, nameOf } from './learner-name.tsx';
import type { Asked } from './room-dialog.tsx';
import { cautionWords, resultWords, stateWords } from './row-words.ts';

interface Setting {
  room: Room;
  address: string;
  clock: ZoneClock;
  onAsk: (asked: Asked) => void;
}

/** More would push the next groups out of sight. */
const firstRows = 20;

export function LearnerGroup({ group, rows, ...setting }: Setting & { group: Group; rows: readonly RoomRow[] }) {
  const { shown, showAll } = useFirst(rows, firstRows, { className: 'mt-2' });
  if (rows.length === 0) return null;
  const title = (
    <>
      {groupTitles[group]} <span className="font-normal text-ink-3">{rows.length}</span>
    </>
  );
  return (
    <Panel id={group} title={title} note={group === 'silent' && 'no contact with their browser for a minute'}>
      <ul className="room-rows">
        {shown.map((row) => (
          <LearnerLine key={row.id} row={row} {...setting} />
        ))}
      </ul>
      {showAll}
    </Panel>
  );
}

function LearnerLine({ row, room, address, clock, onAsk }: Setting & { row: RoomRow }) {
  const name = <LearnerName row={row} />;
  const caution = cautionWords(row, clock);
  const state = stateWords(row, room.stages, clock);
  const offer = (label: string, asked: Asked) => (
    <Button look="ghost" aria-label={`${label} for ${nameOf(row)}`} onClick={() => onAsk(asked)}>
      {label}
    </Button>
  );
  const window = { kind: 'window', account: row.id } as const;
  return (
    <li>
      <p className="room-name">
        <b>{row.sittings > 0 ? <Link href={`${address}/${row.id}`}>{name}</Link> : name}</b>{' '}
        {row.section && <bdi className="ml-1 text-12 text-ink-3">{visibleText(row.section)}</bdi>}
      </p>
      <p className="room-state">
        {caution && <span className="font-medium text-ochre">{caution}</span>}
        {caution && state && ' · '}
        {state}
      </p>
      <p className="room-figure">
        {isWriting(row) ? <TimeLeft deadlineMs={row.place.deadlineMs} saysLeft /> : resultWords(row, room.exam.points)}
      </p>
      <p className="room-offers">
        {row.heldBack && offer('Admit', { kind: 'admit', row })}
        {(isWriting(row) || canReopen(row)) && offer('More time', { kind: 'time', row })}
        {!isWriting(row) && !row.hasLeft && offer(row.place.kind === 'done' ? 'Allow a resit' : 'Other dates', window)}
      </p>
    </li>
  );
}
