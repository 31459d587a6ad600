'use client';
/** Decides what may be pasted into an attempt, and says why a paste was refused. */
import { useEffect, useMemo, useRef, useState } from 'react';
import type { PasteGuard } from '#ui/editor/monaco/paste-guard.ts';
import type { CopiedTexts } from '#ui/exam/copied-texts.ts';

const refusal = 'You can paste only text that you copied in this attempt. Please type the rest.';

/** `copied` is null if anything may be pasted. */
export function usePasteGuard(copied: CopiedTexts | null) {
  const [refused, setRefused] = useState(false);
  // An editor keeps the guard that it was mounted with, also in overtime, when the rule has ended.
  const latest = useRef(copied);
  useEffect(() => {
    latest.current = copied;
  }, [copied]);
  const guard = useMemo(
    (): PasteGuard | null =>
      copied && { isOwn: (text) => latest.current?.has(text) ?? true, onRefused: () => setRefused(true) },
    [copied],
  );
  return { guard, refusal: refused ? refusal : null, clearRefusal: () => setRefused(false) };
}
