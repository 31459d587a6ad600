'use client';
/** The server's time, for the few parts of the room that change each second. */
import { createContext, use, type ReactNode } from 'react';
import { TimeLeft, useServerTime } from '#app/(teach)/cohorts/_activity/time-left.tsx';

const Now = createContext(0);

export function RoomClock({ serverMs, children }: { serverMs: number; children: ReactNode }) {
  return <Now value={useServerTime(serverMs)}>{children}</Now>;
}

export const Countdown = ({ deadlineMs }: { deadlineMs: number }) => (
  <TimeLeft leftMs={deadlineMs - use(Now)} saysLeft />
);

/** A cohort's pulse changes every minute, and its stream notices within 15 seconds. */
const staleMs = 90_000;

/** Without it, the clocks would run on in a page that has lost the site, and all would seem well. */
export function StaleNote({ serverMs, time }: { serverMs: number; time: string }) {
  if (use(Now) - serverMs < staleMs) return null;
  return <p className="note note-ochre">This page was last updated at {time}. Reconnecting…</p>;
}
