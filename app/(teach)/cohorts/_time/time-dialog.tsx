'use client';
/** The dialog behind every "More time", for one learner or a whole room. It sends its fields once. */
import { useState, type ReactNode, type SubmitEvent } from 'react';
import type { ExtraTime } from '#contract/teaching/extra-time.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { Field } from '#ui/controls/field.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { newTabName as newUuid } from '#ui/draft/living-tabs.ts';
import { useSending } from '../_forms/use-sending.tsx';

export interface Closing {
  onDone: (answer: { message?: string }) => void;
  onClose: () => void;
}

interface TimeDialogProps extends Closing {
  whom: ReactNode;
  /** The label of the button that sends. Null while there is nothing to send. */
  verb: string | null;
  /** `key` is the same for each try, so that a repeated request adds no minutes. */
  send: (given: ExtraTime & { key: string }) => Promise<{ kind: string; message?: string }>;
  children: ReactNode;
}

export function TimeDialog({ whom, verb, send, onDone, onClose, children }: TimeDialogProps) {
  const [key] = useState(newUuid);
  const { send: sendOnce, pending, refusal } = useSending();
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const data = new FormData(event.currentTarget);
    const given = { minutes: Number(data.get('minutes')), percent: Number(data.get('percent')), key };
    if (verb) sendOnce(() => send(given), onDone);
  };
  return (
    <Dialog hanging title={<>More time for {whom}</>} onClose={onClose} className="w-[30rem] text-14">
      <form onSubmit={submit} className="mt-3 grid gap-3">
        {children}
        <RefusalNote message={refusal} className="wrap-anywhere" />
        <p className="flex items-center gap-2">
          <Button type="submit" look="primary" aria-disabled={pending || !verb}>
            {verb ?? 'Save'}
          </Button>
          {pending ? <span className="text-13 text-ink-2">Working…</span> : <Button onClick={onClose}>Cancel</Button>}
        </p>
      </form>
    </Dialog>
  );
}

export const MinutesField = ({ hint }: { hint: string }) => (
  <Field
    data-first-focus
    label="Minutes"
    hint={`${hint} You can’t take the minutes back.`}
    className="w-32"
    name="minutes"
    type="number"
    min={1}
    max={240}
    required
    defaultValue={10}
    // Otherwise typing 5 would make 105 minutes.
    onFocus={({ target }) => target.select()}
  />
);

export const reopenHint =
  'A reopened attempt starts at once, with its work and verdicts. Its learner may have seen solutions meanwhile.';
