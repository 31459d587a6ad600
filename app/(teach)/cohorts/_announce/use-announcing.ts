'use client';
/** The state of a form in which an instructor writes one text for a whole cohort. */
import { useRouter } from 'next/navigation';
import { startTransition, useState } from 'react';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { useUnsaved } from '#ui/browser/use-unsaved.ts';
import { stillHere, useSending } from '../_forms/use-sending.tsx';

/**
 * `key` names the text. `saved` is the server's, or ''. `save` stores another, and `onDone` hears whether that removed
 * it.
 */
export function useAnnouncing(
  key: string,
  saved: string,
  save: (text: string) => Promise<CohortDone>,
  onDone: (removed: boolean) => void,
) {
  const router = useRouter();
  const [removed, setRemoved] = useState('');
  /** Null until the instructor types, so that the field follows a colleague's change but never loses their own. */
  const { typed, setTyped, unsaved } = useUnsaved<string>(key, (one) => one !== saved && one !== removed);
  const { send, pending, refusal, setRefusal } = useSending({ lost: stillHere });
  const text = typed ?? saved;
  const finish = (next: string) =>
    startTransition(() => {
      router.refresh();
      // A removed text stays in the field, so that a slip is easy to undo. So do keys pressed since it was sent.
      setTyped((latest) => (next === '' ? (latest ?? text) : latest === next ? null : latest));
      setRemoved(next === '' ? text : '');
      onDone(next.trim() === '');
    });
  const store = (next: string) =>
    send(
      () => save(next),
      () => finish(next),
    );
  const type = (next: string) => {
    setTyped(next);
    setRefusal(null);
  };
  return { text, type, refusal, refuse: setRefusal, pending, store, unsaved, isSaved: saved !== '' };
}

export type Announcing = ReturnType<typeof useAnnouncing>;
