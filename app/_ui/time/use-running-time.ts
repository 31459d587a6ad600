'use client';
import { useEffect, useState } from 'react';

const tickMs = 1000;

/** Counts on from the server's time, because the browser's own may be wrong. */
export function useRunningTime(fromMs: number | undefined): number {
  const [later, setLater] = useState({ fromMs, nowMs: fromMs });
  useEffect(() => {
    if (fromMs === undefined) return;
    const offsetMs = fromMs - Date.now();
    const timer = setInterval(() => setLater({ fromMs, nowMs: Date.now() + offsetMs }), tickMs);
    return () => clearInterval(timer);
  }, [fromMs]);
  return (later.fromMs === fromMs ? later.nowMs : fromMs) ?? 0;
}
