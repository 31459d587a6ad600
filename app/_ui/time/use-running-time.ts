'use client';
import { useEffect, useState } from 'react';

const tickMs = 1000;

/** Counts on from the server's time, because the browser's own may be wrong. */
export function useRunningTime(fromMs: number | undefined): number {
  const [later, setLater] = useState({ fromMs, nowMs: fromMs });
  useEffect(() => {
    if (fromMs === undefined) return;
    const began = { wallMs: Date.now(), monotonicMs: performance.now() };
    // The time of day may be set back, and the monotonic clock stops while the machine sleeps.
    const passedMs = () => Math.max(Date.now() - began.wallMs, performance.now() - began.monotonicMs);
    const timer = setInterval(() => setLater({ fromMs, nowMs: fromMs + passedMs() }), tickMs);
    return () => clearInterval(timer);
  }, [fromMs]);
  return (later.fromMs === fromMs ? later.nowMs : fromMs) ?? 0;
}
