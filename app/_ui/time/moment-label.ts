import { dayMs } from '#contract/time-units.ts';

/**
 * "today 19:02", "Thu 19:02" within the last six days, "19 Nov" this year, "19 Nov 2025" before. A time never stands
 * alone, because it would read as a duration. Time zone: the given one, or the machine's.
 */
export function momentLabel(at: Date, now: Date, timeZone?: string): string {
  const format = (options: Intl.DateTimeFormatOptions, date = at) =>
    new Intl.DateTimeFormat('en-GB', { ...options, timeZone }).format(date);
  const dayOf = (date: Date) => format({ dateStyle: 'short' }, date);
  const time = format({ hour: '2-digit', minute: '2-digit' });
  if (dayOf(at) === dayOf(now)) return `today ${time}`;
  const agoDays = (now.getTime() - at.getTime()) / dayMs;
  if (agoDays > 0 && agoDays < 6) return `${format({ weekday: 'short' })} ${time}`;
  const sameYear = format({ year: 'numeric' }) === format({ year: 'numeric' }, now);
  return format({ day: 'numeric', month: 'short', ...(sameYear ? {} : { year: 'numeric' }) });
}

/** "2026-11-19 19:02 UTC", for a browser that runs no scripts and so cannot apply its own time zone. */
export const utcLabel = (at: Date): string => `${at.toISOString().slice(0, 16).replace('T', ' ')} UTC`;
