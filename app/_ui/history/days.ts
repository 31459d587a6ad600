/** Groups things by day in the reader's time zone. Pure. */
import { dayMs, hourMs } from '#contract/time-units.ts';

export interface Day<Thing> {
  /** "Today", "Yesterday" or "Thursday 19 November", with the year if it is not this one. */
  name: string;
  things: Thing[];
}

/**
 * Groups adjacent things of the same day. `things` may be sorted either way, and keep their order. Times are ms since
 * 1970. Omit `timeZone` for the reader's own: a browser may report its zone as Etc/Unknown, and then refuse that name.
 */
export function byDay<Thing extends { at: number }>(
  things: readonly Thing[],
  now: number,
  timeZone?: string,
): Day<Thing>[] {
  const days: Day<Thing>[] = [];
  for (const thing of things) {
    const name = dayName(thing.at, now, timeZone);
    const last = days.at(-1);
    if (last?.name === name) last.things.push(thing);
    else days.push({ name, things: [thing] });
  }
  return days;
}

/** Creating a formatter costs many times as much as using it, and the server needs several for each row of a list. */
const formats = new Map<string, Intl.DateTimeFormat>();

/** A formatter without a zone is never kept, because the reader's zone may change while a page is open. */
function dateFormat(options: Intl.DateTimeFormatOptions, timeZone: string | undefined): Intl.DateTimeFormat {
  const key = `${timeZone} ${JSON.stringify(options)}`;
  const format = formats.get(key) ?? new Intl.DateTimeFormat('en-GB', { ...options, timeZone });
  if (timeZone !== undefined) formats.set(key, format);
  return format;
}

function dayName(at: number, now: number, timeZone: string | undefined): string {
  const format = (ms: number, options: Intl.DateTimeFormatOptions) => dateFormat(options, timeZone).format(ms);
  const date = (ms: number) => format(ms, { dateStyle: 'short' });
  if (date(at) === date(now)) return 'Today';
  // A day may have 23 or 25 hours, but 24 hours before noon is always yesterday.
  const noon = now - (Number(format(now, { hour: 'numeric', hourCycle: 'h23' })) - 12) * hourMs;
  if (date(at) === date(noon - dayMs)) return 'Yesterday';
  const sameYear = format(at, { year: 'numeric' }) === format(now, { year: 'numeric' });
  const day = format(at, { day: 'numeric', month: 'long', ...(!sameYear && { year: 'numeric' }) });
  // Joined by hand, because with a year the locale would put a comma after the weekday.
  return `${format(at, { weekday: 'long' })} ${day}`;
}

/** "18:04" */
export const timeOfDay = (at: number, timeZone?: string): string =>
  dateFormat({ hour: '2-digit', minute: '2-digit' }, timeZone).format(at);
