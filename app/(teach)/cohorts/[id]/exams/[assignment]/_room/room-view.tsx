'use client';
/** The room below its head. Everything that comes and goes lies below the waiting list, so nothing moves an Admit button. */
import { useMemo, useState } from 'react';
import { ServerTime, StaleNote } from '#app/(teach)/cohorts/_activity/time-left.tsx';
import { zoneClock } from '#app/(teach)/cohorts/_activity/zone-clock.ts';
import type { Notice } from '#contract/teaching/announcements.ts';
import { counted } from '#contract/text/counted.ts';
import type { Room } from '#server/summaries/room/select-room.ts';
import { NoticeLine } from '#ui/announcement/notice-line.tsx';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { groups, inGroup, matching, type Filter } from './groups.ts';
import { LearnerGroup } from './learner-group.tsx';
import { RoomCounts } from './room-counts.tsx';
import { RoomDialog, type Asked } from './room-dialog.tsx';
import { RoomTools } from './room-tools.tsx';
import { WaitingList } from './waiting-list.tsx';

export function RoomView({ room, address, notice }: { room: Room; address: string; notice: Notice | null }) {
  const { cohort, exam, zone, nowMs } = room;
  const { refresh } = useRefresh();
  const [filter, setFilter] = useState<Filter>({ section: '', find: '' });
  const [asked, setAsked] = useState<Asked | null>(null);
  const [told, setTold] = useState('');
  const clock = useMemo(() => zoneClock(zone, nowMs), [zone, nowMs]);
  useFreshPage();

  const ask = (next: Asked) => {
    setTold('');
    setAsked(next);
  };
  const tell = (message: string) => {
    setTold(message);
    refresh();
  };
  const finish = ({ message = '' }: { message?: string }) => {
    // A slow answer must not close a later dialog.
    setAsked((open) => (open === asked ? null : open));
    tell(message);
  };
  const rows = matching(room.rows, filter);
  return (
    <ServerTime serverMs={nowMs}>
      <RoomCounts rows={matching(room.rows, { ...filter, find: '' })} waiting={room.waiters.length} />
      <WaitingList waiters={room.waiters} clock={clock} onTell={tell} />
      <RoomTools room={room} notice={notice?.text ?? ''} filter={filter} onFilter={setFilter} onAsk={ask} />
      {notice && <NoticeLine from={cohort.name} notice={notice} />}
      {groups.map((group) => (
        <LearnerGroup
          key={group}
          group={group}
          rows={inGroup(rows, group)}
          room={room}
          address={address}
          clock={clock}
          onAsk={ask}
        />
      ))}
      {rows.length === 0 && (
        <p className="text-ink-2">{room.rows.length === 0 ? 'No learner has joined yet.' : 'No learner matches.'}</p>
      )}
      <Unjoined cohort={cohort.id} names={matching(room.unjoined, filter).map(({ name }) => name)} />
      <div role="status" className="room-told">
        <StaleNote serverMs={nowMs} time={clock.time(nowMs)} />
        {told && (
          <p className="note items-center bg-raised py-1.5 pr-1.5">
            <span className="grow wrap-anywhere">{told}</span>
            <Button look="ghost" onClick={() => setTold('')}>
              Dismiss
            </Button>
          </p>
        )}
      </div>
      {asked && (
        <RoomDialog
          asked={asked}
          exam={{ cohort: cohort.id, assignment: exam.id }}
          clock={clock}
          onDone={finish}
          onClose={() => setAsked(null)}
        />
      )}
    </ServerTime>
  );
}

const namesMax = 8;

function Unjoined({ cohort, names }: { cohort: string; names: readonly string[] }) {
  if (names.length === 0) return null;
  const rest = names.length > namesMax ? [`${names.length - namesMax} more`] : [];
  return (
    <p className="text-13 wrap-anywhere text-ink-2">
      <Link href={`/cohorts/${cohort}/people`}>{counted(names.length, 'person', 'people')} on the roster</Link> must
      join, or be matched to a learner above: {listedNames([...names.slice(0, namesMax), ...rest])}.
    </p>
  );
}
