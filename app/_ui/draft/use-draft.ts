'use client';
/** Gives a component a draft's store, connected to this browser. */
import { useContext, useEffect, useState, useSyncExternalStore } from 'react';
import { InExam } from '../exam/in-exam.ts';
import { askNewest } from './ask-newest.ts';
import { copyStorage, restoreCopies } from './copy-storage.ts';
import { createDraftStore, type DraftState, type DraftStore } from './draft-store.ts';
import { livingTabs } from './living-tabs.ts';
import { onlyCopiesOf, savedElsewhere, type CopyOwner } from './local-copy.ts';
import type { SavedWork } from './newest-known.ts';
import { sendDraft } from './send-draft.ts';

/** The state as of this render, and the store's functions, which never change. */
export type EditorDraft = DraftState & DraftStore;

const browser = { copyStorage, restoreCopies, livingTabs, sendDraft, askNewest };

/** Reads its arguments once, so a component needs a new `key` for another draft. */
export function useDraft(owner: CopyOwner, rendered: SavedWork): EditorDraft {
  const ports = useContext(InExam) ? { ...browser, copyStorage: () => onlyCopiesOf(copyStorage(), owner) } : browser;
  const [store] = useState(() => createDraftStore(owner, rendered, ports));
  useEffect(() => store.attach(), [store]);
  useEffect(() => watchPage(store), [store]);
  return { ...store, ...useSyncExternalStore(store.subscribe, store.current, store.current) };
}

/** Saves when the user leaves the page, and catches up when they come back. Returns a function that stops this. */
function watchPage({ owner, flush, tryNow, follow, recheck }: DraftStore): () => void {
  const watching = new AbortController();
  const { signal } = watching;
  if ('standalone' in owner) {
    // Only an attempt has an event stream. Here tabs notify each other, and the focus fetches other machines' work.
    window.addEventListener('storage', (event) => void follow(savedElsewhere(owner, event)), { signal });
    window.addEventListener('focus', () => void follow('newest'), { signal });
  }
  const leave = () => void flush();
  const onVisibility = () => (document.visibilityState === 'hidden' ? leave() : tryNow());
  window.addEventListener('blur', leave, { signal });
  window.addEventListener('pagehide', leave, { signal });
  // The back/forward cache restores a page as it was left.
  window.addEventListener('pageshow', ({ persisted }) => void (persisted && recheck()), { signal });
  window.addEventListener('online', tryNow, { signal });
  window.addEventListener('focus', tryNow, { signal });
  document.addEventListener('visibilitychange', onVisibility, { signal });
  return () => watching.abort();
}
