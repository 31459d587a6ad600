/** An exam's times in its cohort's zone, which the hall's own clock shows. The same on the server and in the browser. */
import { timeOf, wallWords } from '#contract/text/wall-time.ts';
import type { RoomWindow } from '#server/summaries/room/select-room.ts';
import { spanWords } from '../_windows/holders.ts';

export interface ZoneClock {
  /** "09:30", or "Fri 12 Feb, 09:30" on another day. */
  time: (ms: number) => string;
  window: (window: RoomWindow) => string;
}

export function zoneClock(timeZone: string, nowMs: number): ZoneClock {
  // Swedish writes dates as ISO 8601 does.
  const format = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
  const wallAt = (ms: number): string => format.format(ms).replace(' ', 'T');
  const today = wallAt(nowMs);
  return {
    time(ms) {
      const wall = wallAt(ms);
      return wall.startsWith(today.slice(0, 10)) ? timeOf(wall) : wallWords(wall, today);
    },
    window: ({ opensMs, closesMs }) => spanWords({ opens: wallAt(opensMs), closes: wallAt(closesMs) }, today),
  };
}

export function phaseOf({ opensMs, closesMs }: RoomWindow, nowMs: number): 'upcoming' | 'open' | 'closed' {
  if (nowMs < opensMs) return 'upcoming';
  return nowMs < closesMs ? 'open' : 'closed';
}
