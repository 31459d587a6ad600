'use client';
/** Records opened hints on the server, at once or as soon as it is reachable. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { PageAttempt } from '../page-attempt.ts';
import { queueHint, readHints } from './hint-queue.ts';
import { sendHints, type NoteHint } from './send-hints.ts';

export interface HintNotes {
  /** Hint numbers, from 1: those that the server has recorded and those queued in this browser. */
  opened: readonly number[];
  open(hint: number): void;
}

/** How often to retry queued hints if nothing else triggers it. */
const retryMs = 15_000;

/** `attempt` is null if none is open. Hints queued by earlier attempts are sent either way. */
export function useHintNotes(
  account: string,
  attempt: Pick<PageAttempt, 'id' | 'hintsOpened' | 'version'> | null,
  note: NoteHint,
) {
  const [waiting, setWaiting] = useState<readonly number[]>([]);
  const latest = useRef(note);
  useEffect(() => {
    latest.current = note;
  });
  const id = attempt?.id ?? null;
  const sending = useRef<Promise<void> | null>(null);
  const read = useCallback(() => {
    const hints = id === null ? [] : readHints(localStorage, { account, attempt: id });
    setWaiting(hints.map(({ hint }) => hint));
  }, [account, id]);
  const send = useCallback(() => {
    sending.current ??= sendHints({ storage: localStorage, account }, Date.now(), latest.current).finally(
      () => (sending.current = null),
    );
  }, [account]);
  useEffect(() => {
    read();
    send();
    const timer = setInterval(send, retryMs);
    window.addEventListener('online', send);
    return () => {
      clearInterval(timer);
      window.removeEventListener('online', send);
    };
  }, [read, send]);

  if (attempt === null) return null;
  const notes: HintNotes = {
    // Includes hints sent since the page was rendered, which its own list lacks.
    opened: [...new Set([...attempt.hintsOpened, ...waiting])],
    open(hint) {
      const owner = { account, attempt: attempt.id };
      const { version } = attempt;
      const kept = queueHint(localStorage, owner, { hint, version, openedAt: Date.now() });
      setWaiting((before) => [...before, hint]);
      if (kept) send();
      else void latest.current({ attempt: attempt.id, hint, version, openedMsAgo: 0 }).catch(() => undefined);
    },
  };
  return notes;
}
