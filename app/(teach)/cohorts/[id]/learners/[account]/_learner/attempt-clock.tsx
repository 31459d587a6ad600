'use client';
/** The parts of an open attempt that change while an instructor watches it. */
import { useRouter } from 'next/navigation';
import { useEffect } from 'react';
import { useServerTime } from '#app/(teach)/cohorts/_activity/time-left.tsx';
import { countdownAt, timerText } from '#ui/attempt/countdown.ts';
import { spanText } from '#ui/history/time-words.ts';

/** Times are ms since 1970. `serverMs` is the server's time when it rendered this page. */
export function AttemptClock({
  startedMs,
  deadlineMs,
  serverMs,
}: Record<'startedMs' | 'deadlineMs' | 'serverMs', number>) {
  const countdown = countdownAt(deadlineMs, deadlineMs - startedMs, useServerTime(serverMs));
  const { part, low } = countdown.kind === 'left' ? countdown : { part: 0, low: true };
  return (
    <>
      <span className="at-work-bar" aria-hidden="true">
        <i style={{ width: `${part * 100}%` }} />
      </span>
      <span role="timer" className="whitespace-nowrap">
        <b className={`text-20 ${low ? 'text-ochre' : ''}`}>{timerText(countdown)}</b>{' '}
        <span className="text-12 text-ink-3">left of {spanText(deadlineMs - startedMs)}</span>
      </span>
    </>
  );
}

/** How often the page checks for saves, starts and ends. */
const refreshMs = 15_000;

export function KeepChecking(): null {
  const router = useRouter();
  useEffect(() => {
    const refreshing = setInterval(() => document.visibilityState === 'visible' && router.refresh(), refreshMs);
    return () => clearInterval(refreshing);
  }, [router]);
  return null;
}
