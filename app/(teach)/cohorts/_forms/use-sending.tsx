'use client';
/**
 * Calls server actions for a form that keeps its own values, one at a time. If a change would move learners' points,
 * the instructor confirms that, and the hook sends it again.
 */
import { useState, useTransition } from 'react';
import type { Preview } from '#contract/teaching/point-changes.ts';
import type { Refused } from '#server/refusal.ts';
import { ConfirmChanges } from '#ui/grade/confirm-changes.tsx';
import { answered, unreachable } from './answered.ts';

interface SendingOptions {
  /** What to say if no answer arrives. */
  lost?: string;
  /** Follows each answer but a preview. After a lost one the request must stay the same, to be known for a repeat. */
  reload?: () => Promise<void>;
  /** Also called if no answer arrives. */
  onRefused?: () => void;
}

export const stillHere = 'Couldn’t reach the server. Your changes are still here. Try again.';

const isRefused = (answer: { kind: string }): answer is Refused & { preview?: Preview } => answer.kind === 'refused';

/** The form renders `previewDialog`. `pending` also covers a transition in `onDone`. */
export function useSending({ lost = unreachable.message, reload, onRefused }: SendingOptions = {}) {
  const [pending, startSending] = useTransition();
  const [refusal, setRefusal] = useState<string | null>(null);
  const [asked, setAsked] = useState<{ preview: Preview; onConfirm(confirmation: string): void } | null>(null);

  function send<Answer extends { kind: string }>(
    request: (confirmation?: string) => Promise<Answer>,
    onDone: (answer: Exclude<Answer, Refused>) => void | Promise<void>,
    confirmed?: string,
  ): void {
    if (pending) return;
    setRefusal(null);
    startSending(async () => {
      const answer: { kind: string } = await answered(request(confirmed));
      if (isRefused(answer) && answer.preview)
        return setAsked({ preview: answer.preview, onConfirm: (confirmation) => send(request, onDone, confirmation) });
      setAsked(null);
      if (answer !== unreachable) await reload?.();
      if (!isRefused(answer)) return onDone(answer as Exclude<Answer, Refused>);
      setRefusal(answer === unreachable ? lost : answer.message);
      onRefused?.();
    });
  }

  const previewDialog = asked && <ConfirmChanges {...asked} pending={pending} onClose={() => setAsked(null)} />;
  return { send, pending, refusal, setRefusal, previewDialog };
}
