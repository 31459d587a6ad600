'use client';
/**
 * Comments that are typed but not sent. They live outside any component, so they survive a closed field or dialog, a
 * move to another line or event, and a visit to another page.
 */
import { useSyncExternalStore } from 'react';

const texts = new Map<string, string>();
const listeners = new Set<() => void>();

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function setUnsent(key: string, text: string): void {
  if (text === '') texts.delete(key);
  else texts.set(key, text);
  for (const listener of listeners) listener();
}

export const useUnsent = (key: string): string =>
  useSyncExternalStore(
    subscribe,
    () => texts.get(key) ?? '',
    () => '',
  );
