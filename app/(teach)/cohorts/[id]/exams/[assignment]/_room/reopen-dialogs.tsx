'use client';
/** Reopens one learner's attempt, or all those that ran out during an outage. */
import { useState } from 'react';
import { MinutesDialog } from '#app/(teach)/cohorts/_activity/minutes-dialog.tsx';
import type { ZoneClock } from '#app/(teach)/cohorts/_activity/zone-clock.ts';
import { Select } from '#ui/controls/select.tsx';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { reopenHoursMax } from '#contract/teaching/reopening.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import { reopenExams } from '#server/summaries/room/actions.ts';
import { listedNames } from '#ui/text/listed-names.ts';
import type { DoneRow } from './groups.ts';
import { LearnerName } from './learner-name.tsx';

export interface DialogSetting {
  exam: AssignmentKey;
  clock: ZoneClock;
  onDone: (answer: { kind: 'done'; message: string }) => void;
  onClose: () => void;
}

const reopening = (rows: readonly DoneRow[], { exam, onDone, onClose }: DialogSetting) => ({
  label: 'Minutes from now',
  hint: `The clock starts at once, and their work and verdicts stay. They may have seen solutions meanwhile. You can reopen an attempt for ${reopenHoursMax} hours after its end.`,
  send: (minutes: number) => reopenExams({ ...exam, attempts: rows.map(({ place }) => place.attempt), minutes }),
  onDone,
  onClose,
});

export function ReopenOne({ row, ...setting }: DialogSetting & { row: DoneRow }) {
  const { by, endedMs, deadlineMs, hasPractised } = row.place;
  const time = setting.clock.time(endedMs);
  const left = counted(Math.max(0, Math.ceil((deadlineMs - endedMs) / minuteMs)), 'minute');
  return (
    <MinutesDialog
      title={
        <>
          Reopen the exam for <LearnerName row={row} />
        </>
      }
      verb="Reopen"
      {...reopening([row], setting)}
    >
      <p className="mt-2 text-ink-2">
        {by === 'learner' ? `They finished at ${time}, with ${left} left.` : `Their time ran out at ${time}.`}
      </p>
      {row.grade?.isAdjusted && (
        <p className="note note-ochre mt-3">
          Their points are adjusted. Undo that on their page, or more work won’t change them.
        </p>
      )}
      {hasPractised && (
        <p className="note note-ochre mt-3">
          They have practised this kata since. Reopening ends that attempt, and keeps its work.
        </p>
      )}
    </MinutesDialog>
  );
}

const minuteOf = ({ place }: DoneRow): number => place.endedMs - (place.endedMs % minuteMs);

export function ReopenMany({
  rows,
  section,
  ...setting
}: DialogSetting & { rows: readonly DoneRow[]; section: string }) {
  const { time } = setting.clock;
  const minutes = [...new Set(rows.map(minuteOf))].toSorted((one, other) => one - other);
  // Only the instructor knows when the outage began, and an earlier sitting must not be reopened by default.
  const [from, setFrom] = useState(minutes.length === 1 ? String(minutes[0]) : '');
  const [to, setTo] = useState(String(minutes.at(-1)));
  const [spared, setSpared] = useState<readonly DoneRow[]>([]);
  const ended = rows
    .filter((row) => from !== '' && minuteOf(row) >= Number(from) && minuteOf(row) <= Number(to))
    .toSorted((one, other) => Number(other.place.hasPractised) - Number(one.place.hasPractised));
  const chosen = ended.filter((row) => !spared.includes(row));
  const toggle = (row: DoneRow) =>
    setSpared(spared.includes(row) ? spared.filter((one) => one !== row) : [...spared, row]);
  const options = minutes.map((ms) => (
    <option key={ms} value={ms}>
      {time(ms)}
    </option>
  ));
  return (
    <MinutesDialog
      title="Reopen after an outage"
      verb={`Reopen ${counted(chosen.length, 'attempt')}`}
      {...reopening(chosen, setting)}
    >
      <p className="mt-2 wrap-anywhere text-ink-2">
        Attempts {section && `in ${listedNames([section])} `}whose time ran out
      </p>
      <p className="mt-2 flex flex-wrap items-center gap-2 text-ink-2">
        from
        <Select box="max-w-44" data-first-focus required aria-label="Ran out from" value={from} onChoose={setFrom}>
          <option value="">Choose a time</option>
          {options}
        </Select>
        to
        <Select box="max-w-44" aria-label="Ran out up to" value={to} onChoose={setTo}>
          {options}
        </Select>
      </p>
      <ul className="lines mt-3 max-h-44 overflow-y-auto border-y border-line px-1 empty:hidden">
        {ended.map((row) => (
          <li key={row.id}>
            <label className="flex grow items-center gap-2">
              <input type="checkbox" checked={!spared.includes(row)} onChange={() => toggle(row)} />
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
    </MinutesDialog>
  );
}
