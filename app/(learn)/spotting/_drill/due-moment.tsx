'use client';
/** A future moment with its preposition, in the reader's time zone. Empty until the page hydrates. */
import { useSyncExternalStore } from 'react';

/**
 * "at 19:02" on the same day, otherwise "on Thursday 26 November", with the year if it differs. The time zone defaults
 * to the machine's.
 */
export function dueWords(at: Date, now: Date, timeZone?: string): string {
  const format = (options: Intl.DateTimeFormatOptions, date = at) =>
    new Intl.DateTimeFormat('en-GB', { ...options, timeZone }).format(date);
  const dayOf = (date: Date) => format({ dateStyle: 'short' }, date);
  if (dayOf(at) === dayOf(now)) return `at ${format({ hour: '2-digit', minute: '2-digit' })}`;
  const sameYear = format({ year: 'numeric' }) === format({ year: 'numeric' }, now);
  const year = sameYear ? {} : ({ year: 'numeric' } as const);
  return `on ${format({ weekday: 'long', day: 'numeric', month: 'long', ...year }).replace(',', '')}`;
}

const never = () => () => undefined;

export function DueMoment({ ms }: { ms: number }) {
  const awake = useSyncExternalStore(
    never,
    () => true,
    () => false,
  );
  const at = new Date(ms);
  return <time dateTime={at.toISOString()}>{awake ? dueWords(at, new Date()) : '\u2007'.repeat(8)}</time>;
}
