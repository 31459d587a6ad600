'use client';
/** One section's or learner's other dates. For a learner who has sat an exam, they are a resit. */
import { useEffect, useRef, useState, type SubmitEvent } from 'react';
import { fieldOf, type DateName } from '#content/course/terms.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { closeAfter, minutesBetween, shortWindowWords } from '#contract/teaching/window-length.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { counted } from '#contract/text/counted.ts';
import { wallWords } from '#contract/text/wall-time.ts';
import { removeOtherWindow, setOtherWindow } from '#server/summaries/other-window/actions.ts';
import type { Windows } from '#server/summaries/other-window/windows.ts';
import { Button } from '#ui/controls/button.tsx';
import { Field } from '#ui/controls/field.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { useSending } from '../_forms/use-sending.tsx';
import { datesInEffect, datesWords, hasMoved, hasUnusedWindow, type Holder } from './holders.ts';
import { KataField } from './kata-field.tsx';
import { suggestedDates } from './suggested-dates.ts';

interface WindowFormProps {
  of: AssignmentKey;
  windows: Windows;
  holder: Holder;
  reload: () => Promise<void>;
  /** `moved` says whom else the save concerned. */
  onDone: (message: string, moved: string | undefined) => void;
  onCancel: () => void;
}

export function WindowForm({ of, windows, holder, reload, onDone, onCancel }: WindowFormProps) {
  const { minutes, names, zone, today, katas } = windows;
  const form = useRef<HTMLFormElement>(null);
  const [dates, setDates] = useState(() => suggestedDates(holder, windows));
  // An exam's close follows its opening, until the instructor enters one.
  const [length, setLength] = useState(minutes && minutesBetween(dates.opens!, dates.closes!, zone));
  const [otherKata, setOtherKata] = useState(holder.otherKata);
  const { send, pending, refusal, previewDialog } = useSending({ reload });
  useEffect(() => form.current?.querySelector('input')?.focus(), []);
  const key = { ...of, for: holder.for };
  const resit = holder.next > 1 ? holder.next : undefined;
  const isUnused = hasUnusedWindow(holder);

  const save = (event: SubmitEvent) => {
    event.preventDefault();
    send(
      (confirmation) => setOtherWindow({ ...key, ...dates, otherKata, resit, confirmation }),
      ({ moved }) => onDone('Saved.', moved),
    );
  };
  const remove = () =>
    send(
      (confirmation) => removeOtherWindow({ ...key, confirmation }),
      ({ moved }) => onDone('Removed.', moved),
    );
  const inheritedWords = (name: DateName) =>
    holder.inherited[name] ? wallWords(holder.inherited[name], today) : 'none';
  const enter = (name: DateName, wall: string) => {
    const closes = name === 'opens' && length !== null ? closeAfter(wall, length, zone) : dates.closes;
    setDates({ ...dates, closes, [name]: wall || null });
    if (name === 'closes') setLength(null);
  };
  return (
    <form ref={form} onSubmit={save} className="mt-3 grid grid-cols-1 gap-3 text-13">
      {isUnused && (
        <p>
          Their own dates: {datesWords(datesInEffect(holder), windows)}.
          {hasMoved(holder) && ' Later dates have overtaken the extension below, so they apply instead.'}
        </p>
      )}
      {holder.notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      <div className="grid grid-cols-1 gap-3 wide:grid-cols-2">
        {names.map((name) => (
          <Field
            key={name}
            label={fieldOf(name).label}
            hint={minutes === null && `If empty: ${inheritedWords(name)}`}
            type="datetime-local"
            required={minutes !== null}
            min="2000-01-01T00:00"
            max="2099-12-31T23:59"
            className="px-2"
            value={dates[name] ?? ''}
            onChange={({ target }) => enter(name, target.value)}
          />
        ))}
      </div>
      <p className="hint mt-0">
        Times are {placeOf(zone)}, and extra time comes on top.{' '}
        {minutes === null && 'An extension never ends before the usual date, even if you postpone that. '}
        {names.length === 3 && 'A due time after the close extends the close. '}
        {minutes !== null && `The exam lasts ${counted(minutes, 'minute')}. `}
        <span aria-live="polite" className="text-ochre">
          {minutes !== null && shortWindowWords(dates.opens ?? '', dates.closes ?? '', minutes, zone)}
        </span>
      </p>
      {katas[0] && (
        <KataField katas={katas} holder={holder} slug={otherKata ?? katas[0].slug} onChoose={setOtherKata} />
      )}
      <RefusalNote message={refusal && visibleText(refusal)} className="wrap-anywhere" />
      <div className="flex flex-wrap gap-2">
        <Button type="submit" look="primary" aria-disabled={pending}>
          {resit && !isUnused ? 'Allow a resit' : 'Save dates'}
        </Button>
        <Button onClick={onCancel}>Cancel</Button>
        {isUnused && (
          <Button className="wide:ml-auto" aria-disabled={pending} onClick={remove}>
            {resit ? 'Withdraw the resit' : 'Remove dates'}
          </Button>
        )}
      </div>
      {previewDialog}
    </form>
  );
}
