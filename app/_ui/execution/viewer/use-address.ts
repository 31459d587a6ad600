'use client';
/** Keeps the page's address on the current event, without a server request or a history entry per step. */
import { useCallback, useEffect, useRef } from 'react';

/** Long enough that a held key writes once: browsers refuse more than 100 writes in 30 s. */
const restMs = 350;

/**
 * Returns a function that gives the current event's address, for sharing. With the `path` of the execution's own page,
 * or null if it has none, it leaves this page's address alone.
 */
export function useAddress(cursor: number, path?: string | null): () => string {
  const first = useRef(cursor);
  const latest = useRef(cursor);
  useEffect(() => {
    latest.current = cursor;
    // An address without an event stays short until the first step.
    if (first.current === cursor || path !== undefined) return;
    first.current = -1;
    const timer = setTimeout(() => window.history.replaceState(null, '', addressOf(cursor)), restMs);
    return () => clearTimeout(timer);
  }, [cursor, path]);
  return useCallback(() => addressOf(latest.current, path ?? '').href, [path]);
}

function addressOf(cursor: number, path = ''): URL {
  const address = new URL(path, window.location.href);
  address.searchParams.set('at', String(cursor));
  return address;
}

/** The event index that an address asks for; null if there is no such event. */
export function askedEvent(at: string | null, events: number): number | null {
  if (at === null || !/^\d{1,9}$/.test(at)) return null;
  return Number(at) < events ? Number(at) : null;
}
