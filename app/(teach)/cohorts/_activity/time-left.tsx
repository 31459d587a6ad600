'use client';
/** Learners' clocks, on an instructor's page. Only they render again each second. */
import { createContext, use, type ReactNode } from 'react';
import { countdownAt, timerText } from '#ui/attempt/countdown.ts';
import { useRunningTime } from '#ui/time/use-running-time.ts';

const Now = createContext(0);

/** `serverMs` is the server's time when it rendered the page. */
export const ServerTime = ({ serverMs, children }: { serverMs: number; children: ReactNode }) => (
  <Now value={useRunningTime(serverMs)}>{children}</Now>
);

/** `saysLeft` is for a page on which the figure could pass for a time of day. */
export function TimeLeft({ deadlineMs, saysLeft }: { deadlineMs: number; saysLeft?: boolean }) {
  const leftMs = deadlineMs - use(Now);
  const countdown = countdownAt(leftMs, Math.max(1, leftMs), 0);
  const low = countdown.kind === 'over' || countdown.low;
  return (
    <span role="timer" className={`num ${low ? 'font-medium text-ochre' : ''}`}>
      {timerText(countdown)}
      <span className={saysLeft ? 'text-ink-3' : 'sr-only'}> left</span>
    </span>
  );
}

/** A cohort's pulse changes every minute, and its stream notices within 15 seconds. */
const staleMs = 90_000;

/** Without it, the clocks would run on in a page that has lost the site, and all would seem well. */
export function StaleNote({ serverMs, time }: { serverMs: number; time: string }) {
  if (use(Now) - serverMs < staleMs) return null;
  return <p className="note note-ochre">This page was last updated at {time}. Reconnecting…</p>;
}
