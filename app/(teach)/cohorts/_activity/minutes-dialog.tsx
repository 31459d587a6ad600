'use client';
/** Asks for a number of minutes, and sends it once. */
import { useState, type FormEvent, type ReactNode } from 'react';
import type { Refused } from '#server/refusal.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { Field } from '#ui/controls/field.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { useSending } from '../_forms/use-sending.tsx';

interface MinutesDialogProps<Answer> {
  title: ReactNode;
  /** Whom it reaches. */
  children?: ReactNode;
  label: string;
  hint: string;
  /** The label of the button that sends. */
  verb: string;
  send: (minutes: number) => Promise<Answer>;
  onDone: (answer: Exclude<Answer, Refused>) => void;
  onClose: () => void;
}

export function MinutesDialog<Answer extends { kind: string }>(props: MinutesDialogProps<Answer>) {
  const { title, children, label, hint, verb, send, onDone, onClose } = props;
  const [minutes, setMinutes] = useState('10');
  const { send: sendOnce, pending, refusal } = useSending();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    sendOnce(() => send(Number(minutes)), onDone);
  };
  return (
    <Dialog title={title} onClose={onClose} className="w-[30rem]">
      <form onSubmit={submit}>
        {children}
        <div className="mt-3">
          <Field
            data-first-focus
            label={label}
            hint={hint}
            className="w-32"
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
        </div>
        <RefusalNote message={refusal} className="mt-3 wrap-anywhere" />
        <p className="mt-4 flex items-center gap-2">
          <Button type="submit" look="primary" aria-disabled={pending}>
            {verb}
          </Button>
          {pending ? <span className="text-13 text-ink-2">Working…</span> : <Button onClick={onClose}>Cancel</Button>}
        </p>
      </form>
    </Dialog>
  );
}
