'use client';
import { useEffect, useState } from 'react';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import type { PageClock } from '#ui/attempt/server-clock.ts';

/** Whether an exam's deadline has passed, even offline. Granted minutes take that back. False for any other attempt. */
export function useTimeUp(attempt: PageAttempt | null, clock: PageClock | null): boolean {
  const deadlineMs = attempt?.exam ? attempt.deadlineAt : null;
  const [seenMs, setSeenMs] = useState(attempt?.serverNow ?? 0);
  useEffect(() => {
    if (clock === null || deadlineMs === null) return;
    let timer: ReturnType<typeof setTimeout>;
    const look = () => {
      clearTimeout(timer);
      const nowMs = clock.now();
      setSeenMs(nowMs);
      if (nowMs < deadlineMs) timer = setTimeout(look, deadlineMs - nowMs);
    };
    look();
    const unsubscribe = clock.subscribe(look);
    return () => {
      clearTimeout(timer);
      unsubscribe();
    };
  }, [clock, deadlineMs]);
  return deadlineMs !== null && seenMs >= deadlineMs;
}
