'use client';
/** A file dropped anywhere on the page, or a file or lines pasted outside of a field. */
import { useEffect } from 'react';

const isField = (target: EventTarget | null) =>
  target instanceof HTMLElement && target.closest('input, textarea, select, dialog') !== null;

/** The listeners are replaced when `onGiven` changes. */
export function useGiven(onGiven: (what: File | string) => void): void {
  useEffect(() => {
    const take = (event: Event, data: DataTransfer | null) => {
      const what = data?.files[0] ?? data?.getData('text/plain');
      if (!what) return;
      event.preventDefault();
      onGiven(what);
    };
    const onPaste = (event: ClipboardEvent) => !isField(event.target) && take(event, event.clipboardData);
    const onDrop = (event: DragEvent) => take(event, event.dataTransfer);
    // Otherwise the browser opens the dropped file in place of the page.
    const onDragOver = (event: DragEvent) => event.preventDefault();
    const listening = new AbortController();
    document.addEventListener('paste', onPaste, { signal: listening.signal });
    document.addEventListener('drop', onDrop, { signal: listening.signal });
    document.addEventListener('dragover', onDragOver, { signal: listening.signal });
    return () => listening.abort();
  }, [onGiven]);
}
