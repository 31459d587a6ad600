'use client';
/** Asks for a number of minutes, and sends it once. */
import { useId, useState, type FormEvent, type ReactNode } from 'react';
import type { Refused } from '#server/refusal.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { answered } from '../_adjust/answered.ts';

interface MinutesDialogProps<Answer> {
  title: ReactNode;
  /** Whom it reaches. */
  children?: ReactNode;
  label: string;
  hint: string;
  /** The label of the button that sends. */
  verb: string;
  send: (minutes: number) => Promise<Answer | Refused>;
  onDone: (answer: Answer) => void;
  onClose: () => void;
}

export function MinutesDialog<Answer extends { kind: 'done' | 'granted' }>(props: MinutesDialogProps<Answer>) {
  const { title, children, label, hint, verb, send, onDone, onClose } = props;
  const id = useId();
  const [minutes, setMinutes] = useState('10');
  const [sending, setSending] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (sending) return;
    setSending(true);
    setRefusal(null);
    const answer = await answered(send(Number(minutes)));
    setSending(false);
    if (answer.kind === 'refused') setRefusal(answer.message);
    else onDone(answer);
  };
  return (
    <Modal label={{ id }} onClose={onClose} className="w-[30rem]">
      <form onSubmit={(event) => void submit(event)} className="p-5">
        <h2 id={id} className="wrap-anywhere">
          {title}
        </h2>
        {children}
        <label className="field mt-3">
          <span className="field-label">{label}</span>
          <input
            data-first-focus
            className="input w-32"
            type="number"
            min={1}
            max={240}
            step={1}
            required
            value={minutes}
            // Otherwise typing 5 would make 105 minutes, which nobody can take back.
            onFocus={({ target }) => target.select()}
            onChange={({ target }) => setMinutes(target.value)}
          />
        </label>
        <p className="hint">{hint}</p>
        <RefusalNote message={refusal} className="mt-3 wrap-anywhere" />
        <p className="mt-4 flex items-center gap-2">
          <Button type="submit" look="primary" aria-disabled={sending}>
            {verb}
          </Button>
          {sending ? <span className="text-13 text-ink-2">Working…</span> : <Button onClick={onClose}>Cancel</Button>}
        </p>
      </form>
    </Modal>
  );
}
