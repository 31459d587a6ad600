'use client';
/** Hears every text that this page puts on the clipboard, in an exam or an attempt from memory. */
import { useEffect, useMemo } from 'react';
import { copiedEvent } from '../browser/copy-text.ts';
import { copiedTexts, type CopiedTexts } from './copied-texts.ts';

/** Null without an attempt's id. */
export function useCopiedTexts(attempt: string | null): CopiedTexts | null {
  const copied = useMemo(() => (attempt ? copiedTexts(attempt, () => localStorage) : null), [attempt]);
  useEffect(() => (copied ? watchCopying(copied.add) : undefined), [copied]);
  return copied;
}

/** Calls `onCopied` until the returned function is called. */
function watchCopying(onCopied: (text: string) => void): () => void {
  const watching = new AbortController();
  const { signal } = watching;
  // The window hears an event last, when Monaco has written its whole line or its several selections.
  for (const name of ['copy', 'cut'] as const)
    window.addEventListener(name, (event) => onCopied(textOf(event)), { signal });
  window.addEventListener(copiedEvent, (event) => onCopied((event as CustomEvent<string>).detail), { signal });
  return () => watching.abort();
}

function textOf(event: ClipboardEvent): string {
  if (event.defaultPrevented) return event.clipboardData?.getData('text/plain') ?? '';
  const field = event.target;
  if (field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement)
    return field.value.slice(field.selectionStart ?? 0, field.selectionEnd ?? 0);
  const text = getSelection()?.toString() ?? '';
  if (text === '') return text;
  // A browser's own text for a selection may differ in its bullets, capitals and hidden words.
  event.clipboardData?.setData('text/plain', text);
  event.preventDefault();
  return text;
}
