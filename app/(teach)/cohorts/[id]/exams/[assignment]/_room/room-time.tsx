'use client';
/** More time for a whole room: minutes for the clocks that run, and a reopening for those that ran out in an outage. */
import { useState } from 'react';
import type { ZoneClock } from '#app/(teach)/cohorts/_activity/zone-clock.ts';
import { Tick } from '#app/(teach)/cohorts/_forms/tick.tsx';
import { MinutesField, reopenHint, TimeDialog, type Closing } from '#app/(teach)/cohorts/_time/time-dialog.tsx';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import { giveExamTime } from '#server/summaries/room/actions.ts';
import { Select } from '#ui/controls/select.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import type { DoneRow, WritingRow } from './groups.ts';
import { LearnerName } from './learner-name.tsx';

export interface Everyone {
  writing: readonly WritingRow[];
  ranOut: readonly DoneRow[];
  /** Empty for all of them. */
  section: string;
}

export interface RoomSetting extends Closing {
  exam: AssignmentKey;
  clock: ZoneClock;
}

const minuteOf = ({ place }: DoneRow): number => place.endedMs - (place.endedMs % minuteMs);
const attemptsOf = (rows: readonly (WritingRow | DoneRow)[]): string[] => rows.map(({ place }) => place.attempt);

export function RoomTime({ writing, ranOut, section, exam, clock: { time }, ...closing }: Everyone & RoomSetting) {
  const minutes = [...new Set(ranOut.map(minuteOf))].toSorted((one, other) => one - other);
  const [extending, setExtending] = useState(true);
  // Only the instructor knows when an outage began, and an earlier sitting must not be reopened by default.
  const [from, setFrom] = useState(minutes.length === 1 && writing.length === 0 ? String(minutes[0]) : '');
  const [to, setTo] = useState(String(minutes.at(-1)));
  const [spared, setSpared] = useState<readonly DoneRow[]>([]);
  const listed = ranOut
    .filter((row) => from !== '' && minuteOf(row) >= Number(from) && minuteOf(row) <= Number(to))
    .toSorted((one, other) => Number(other.place.hasPractised) - Number(one.place.hasPractised));
  const running = attemptsOf(extending ? writing : []);
  const ended = attemptsOf(listed.filter((row) => !spared.includes(row)));
  const options = minutes.map((ms) => (
    <option key={ms} value={ms}>
      {time(ms)}
    </option>
  ));
  return (
    <TimeDialog
      whom={section ? `all in ${listedNames([section])}` : 'all'}
      verb={`Give time to ${counted(running.length + ended.length, 'learner')}`}
      send={(given) => giveExamTime({ ...exam, running, ended, minutes: given.minutes, key: given.key })}
      {...closing}
    >
      {writing.length > 0 && (
        <Tick checked={extending} onChange={setExtending} hint="Learners who start later get nothing.">
          Extend {counted(writing.length, 'running clock')}
        </Tick>
      )}
      {ranOut.length > 0 && (
        <div className="flex flex-wrap items-center gap-2">
          <p className="w-full">After an outage, reopen the attempts whose time ran out</p>
          from
          <Select box="max-w-44" aria-label="Ran out from" value={from} onChoose={setFrom}>
            <option value="">Reopen none</option>
            {options}
          </Select>
          to
          <Select box="max-w-44" aria-label="Ran out up to" value={to} onChoose={setTo}>
            {options}
          </Select>
        </div>
      )}
      <ul className="lines max-h-44 overflow-y-auto border-y border-line px-1 empty:hidden">
        {listed.map((row) => (
          <li key={row.id}>
            <label className="flex grow items-center gap-2">
              <input
                type="checkbox"
                checked={!spared.includes(row)}
                onChange={({ target }) =>
                  setSpared(target.checked ? spared.filter((one) => one !== row) : [...spared, row])
                }
              />
              <span className="grow wrap-anywhere">
                <LearnerName row={row} />{' '}
                {row.place.hasPractised && <span className="font-medium text-ochre">has practised since</span>}{' '}
                {row.grade?.isAdjusted && <span className="font-medium text-ochre">keeps adjusted points</span>}
              </span>
              <span className="num text-ink-2">{time(row.place.endedMs)}</span>
            </label>
          </li>
        ))}
      </ul>
      <MinutesField hint={`A clock may run past the window’s close. ${ended.length > 0 ? reopenHint : ''}`} />
    </TimeDialog>
  );
}
