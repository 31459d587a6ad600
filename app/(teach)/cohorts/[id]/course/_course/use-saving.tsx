'use client';
/** Sends a change to the course, and sends it again once the instructor has confirmed what it does to learners' points. */
import { useState } from 'react';
import { answered } from '#app/(teach)/cohorts/_adjust/answered.ts';
import type { Preview } from '#contract/teaching/point-changes.ts';
import type { Edited } from '#server/cohorts/assignment/edit-course.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { ConfirmChanges } from '#ui/grade/confirm-changes.tsx';

export function useSaving(onDone: (outcome: { message: string }) => void) {
  const { refresh, refreshNow } = useRefresh();
  const [pending, setPending] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [asked, setAsked] = useState<{ preview: Preview; confirm(confirmation: string): void } | null>(null);

  async function send<Input>(action: (input: Input) => Promise<Edited>, input: Input): Promise<void> {
    setPending(true);
    setRefusal(null);
    const answer: Edited = await answered(action(input));
    setPending(false);
    if ('preview' in answer)
      return setAsked({
        preview: answer.preview,
        confirm: (confirmation) => void send(action, { ...input, confirmation }),
      });
    setAsked(null);
    if (answer.kind === 'done') {
      refreshNow();
      onDone(answer);
    } else {
      // The form then shows what colleagues have saved meanwhile.
      refresh();
      setRefusal(answer.message);
    }
  }

  return {
    pending,
    refusal,
    save<Input>(action: (input: Input) => Promise<Edited>, input: NoInfer<Input>): void {
      if (!pending) void send(action, input);
    },
    /** The preview's dialog. */
    confirmation: asked && (
      <ConfirmChanges
        preview={asked.preview}
        pending={pending}
        onConfirm={asked.confirm}
        onClose={() => setAsked(null)}
      />
    ),
  };
}
