'use client';
/** Protects typed text that the server does not have yet. None of it is stored, because a computer may be shared. */
import { useEffect, useState } from 'react';

/** Makes the browser ask before it reloads or closes the page. It never asks before Back or one of the site's links. */
export function useWarningOnUnload(unsaved: boolean): void {
  useEffect(() => {
    if (!unsaved) return;
    const warn = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, [unsaved]);
}

/** Signing in or out loads a new document, which empties this. */
const kept = new Map<string, unknown>();

/**
 * What a form's user has typed, or null. While it `differs` from what is saved, it survives a visit to another page of
 * the site. `key` names the form, and must not change while that is mounted.
 */
export function useUnsaved<Typed>(key: string, differs: (typed: Typed) => boolean) {
  const [typed, setTyped] = useState(() => (kept.get(key) ?? null) as Typed | null);
  const unsaved = typed !== null && differs(typed);
  useEffect(() => void (unsaved ? kept.set(key, typed) : kept.delete(key)), [key, typed, unsaved]);
  useWarningOnUnload(unsaved);
  /** For a form that is about to leave the page: its next visit starts afresh. */
  const forget = () => void kept.delete(key);
  return { typed, setTyped, unsaved, forget };
}
