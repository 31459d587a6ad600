'use client';
/** The state of a form in which an instructor writes one text for a whole cohort. */
import { useRouter } from 'next/navigation';
import { useState, useTransition } from 'react';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { useUnsaved } from '#ui/browser/use-unsaved.ts';

const unreachable = {
  kind: 'refused',
  message: 'Couldn’t reach the server. Your text is still here. Try again.',
} as const;

/**
 * `key` names the text. `saved` is the server's, or ''. `send` stores another, and `onDone` hears whether that removed
 * it.
 */
export function useAnnouncing(
  key: string,
  saved: string,
  send: (text: string) => Promise<CohortDone>,
  onDone: (removed: boolean) => void,
) {
  const router = useRouter();
  const [removed, setRemoved] = useState('');
  /** Null until the instructor types, so that the field follows a colleague's change but never loses their own. */
  const { typed, setTyped, unsaved } = useUnsaved<string>(key, (one) => one !== saved && one !== removed);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [sending, startSending] = useTransition();
  const text = typed ?? saved;
  const store = (next: string) => {
    if (sending) return;
    setRefusal(null);
    startSending(async () => {
      const answer = await send(next).catch(() => unreachable);
      if (answer.kind === 'refused') return setRefusal(answer.message);
      startSending(() => {
        router.refresh();
        // A removed text stays in the field, so that a slip is easy to undo. So do keys pressed since it was sent.
        setTyped((latest) => (next === '' ? (latest ?? text) : latest === next ? null : latest));
        setRemoved(next === '' ? text : '');
        onDone(next.trim() === '');
      });
    });
  };
  const type = (next: string) => {
    setTyped(next);
    setRefusal(null);
  };
  return { text, type, refusal, refuse: setRefusal, sending, store, unsaved, isSaved: saved !== '' };
}

export type Announcing = ReturnType<typeof useAnnouncing>;
