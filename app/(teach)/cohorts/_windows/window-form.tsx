'use client';
/** One section's or learner's window. For a learner who has sat the exam, it is a resit. */
import { useEffect, useRef, useState, useTransition, type SubmitEvent } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { shortWindowWords, type ExamKey } from '#contract/teaching/exam-window.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import { counted } from '#contract/text/counted.ts';
import { minutesAfter, minutesBetween } from '#contract/text/wall-time.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { removeExamWindow, setExamWindow } from '#server/summaries/exam-window/actions.ts';
import type { Windows } from '#server/summaries/exam-window/select-windows.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { answered, unreachable } from '../_adjust/answered.ts';
import { hasUnusedWindow, spanWords, suggestedSpan, type Holder } from './holders.ts';

interface WindowFormProps {
  exam: ExamKey;
  windows: Windows;
  holder: Holder;
  reload: () => Promise<void>;
  onDone: (message: string) => void;
  onCancel: () => void;
}

export function WindowForm({ exam, windows, holder, reload, onDone, onCancel }: WindowFormProps) {
  const form = useRef<HTMLFormElement>(null);
  const [span, setSpan] = useState(() => suggestedSpan(holder, windows));
  const [closeFollows, setCloseFollows] = useState(true);
  const [length] = useState(minutesBetween(span.opens, span.closes));
  const [refusal, setRefusal] = useState<string | null>(null);
  const [sending, startSending] = useTransition();
  useEffect(() => form.current?.querySelector('input')?.focus(), []);
  const key = { ...exam, for: holder.for };
  const resit = holder.next > 1 ? holder.next : undefined;
  const isUnused = hasUnusedWindow(holder);

  const send = (request: () => Promise<CohortDone>, message: string) => {
    if (sending) return;
    startSending(async () => {
      const answer = await answered(request());
      if (answer !== unreachable) await reload();
      if (answer.kind === 'refused') setRefusal(visibleText(answer.message));
      else onDone(message);
    });
  };
  const save = (event: SubmitEvent) => {
    event.preventDefault();
    send(() => setExamWindow({ ...key, ...span, resit }), 'Saved.');
  };
  const open = (opens: string) => setSpan({ opens, closes: closeFollows ? minutesAfter(opens, length) : span.closes });
  const close = (closes: string) => {
    setSpan({ ...span, closes });
    setCloseFollows(false);
  };
  return (
    <form ref={form} onSubmit={save} className="mt-3 grid grid-cols-1 gap-3 text-13">
      {isUnused && <p>They now have {spanWords(holder.window!, windows.today)}.</p>}
      {holder.notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      <div>
        <div className="grid grid-cols-1 gap-3 wide:grid-cols-2">
          <WallField label="Opens" value={span.opens} onChange={open} />
          <WallField label="Closes" value={span.closes} onChange={close} />
        </div>
        <p className="hint">
          Times are {placeOf(windows.zone)}. The exam lasts {counted(windows.minutes, 'minute')}, and extra time comes
          on top.{' '}
          <span aria-live="polite" className="text-ochre">
            {shortWindowWords(span.opens, span.closes, windows.minutes)}
          </span>
        </p>
      </div>
      <RefusalNote message={refusal} className="wrap-anywhere" />
      <div className="flex flex-wrap gap-2">
        <Button type="submit" look="primary" aria-disabled={sending}>
          {resit && !isUnused ? 'Allow a resit' : 'Save window'}
        </Button>
        <Button onClick={onCancel}>Cancel</Button>
        {isUnused && (
          <Button
            className="wide:ml-auto"
            aria-disabled={sending}
            onClick={() => send(() => removeExamWindow(key), 'Removed.')}
          >
            {resit ? 'Withdraw the resit' : 'Remove window'}
          </Button>
        )}
      </div>
    </form>
  );
}

function WallField({ label, value, onChange }: { label: string; value: string; onChange: (wall: string) => void }) {
  return (
    <label className="field">
      <span className="field-label">{label}</span>
      <input
        type="datetime-local"
        required
        min="2000-01-01T00:00"
        max="2099-12-31T23:59"
        className="input px-2"
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
    </label>
  );
}
