'use client';
/** The editor's settings, kept in this browser and shared by its tabs. */
import { useMemo, useSyncExternalStore } from 'react';
import { readSettings, type EditorSettings } from './monaco/settings.ts';

const storageKey = 'editor-settings';
const narrowWindow = '(max-width: 900px)';

const listeners = new Set<() => void>();
/** Holds the settings until the page closes if the browser's storage is full or disabled. */
let unstored: string | null = null;

function load(): string | null {
  try {
    return unstored ?? localStorage.getItem(storageKey);
  } catch {
    return null;
  }
}

function change(changed: Partial<EditorSettings>): void {
  const text = JSON.stringify({ ...readSettings(load()), ...changed });
  try {
    localStorage.setItem(storageKey, text);
    unstored = null;
  } catch {
    unstored = text;
  }
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  const ended = new AbortController();
  listeners.add(listener);
  window.addEventListener('storage', listener, { signal: ended.signal });
  matchMedia(narrowWindow).addEventListener('change', listener, { signal: ended.signal });
  return () => {
    listeners.delete(listener);
    ended.abort();
  };
}

const isNarrow = () => matchMedia(narrowWindow).matches;

/** The server renders the defaults. That shifts nothing, because Monaco loads only after hydration. */
export function useEditorSettings(): [EditorSettings, (changed: Partial<EditorSettings>) => void] {
  const stored = useSyncExternalStore(subscribe, load, () => null);
  const narrow = useSyncExternalStore(subscribe, isNarrow, () => false);
  const settings = useMemo(() => {
    const chosen = readSettings(stored);
    return { ...chosen, wordWrap: chosen.wordWrap ?? narrow };
  }, [stored, narrow]);
  return [settings, change];
}
