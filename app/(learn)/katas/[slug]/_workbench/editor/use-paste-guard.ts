'use client';
/** Decides what may be pasted into an attempt, and says why a paste was refused. */
import { useContext, useMemo, useState } from 'react';
import type { PasteGuard } from '#ui/editor/monaco/paste-guard.ts';
import { InExam } from '#ui/exam/in-exam.ts';

/** `pasteOff` is the rule of an attempt from memory. An exam's rule replaces it. */
export function usePasteGuard(pasteOff: boolean) {
  const copied = useContext(InExam);
  const [refusal, setRefusal] = useState<string | null>(null);
  const guard = useMemo((): PasteGuard | null => {
    if (copied)
      return {
        isOwn: copied.has,
        onRefused: () => setRefusal('You can paste only text that you copied in this exam.'),
      };
    return pasteOff ? { isOwn: null, onRefused: () => setRefusal('Pasting is disabled in this attempt.') } : null;
  }, [copied, pasteOff]);
  return { guard, refusal, clearRefusal: () => setRefusal(null) };
}
