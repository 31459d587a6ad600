/**
 * "today at 18:40", "tomorrow at 18:40" for the next two days; the date after. Time zone: the given one, or the
 * machine's.
 */
export function untilLabel(at: Date, now: Date, timeZone?: string): string {
  const format = (date: Date, options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat('en-GB', { ...options, timeZone }).format(date);
  const dayOf = (date: Date) => Date.parse(`${new Intl.DateTimeFormat('en-CA', { timeZone }).format(date)}T00:00Z`);
  const time = format(at, { hour: '2-digit', minute: '2-digit' });
  const days = (dayOf(at) - dayOf(now)) / 86_400_000;
  if (days === 0) return `today at ${time}`;
  if (days === 1) return `tomorrow at ${time}`;
  return `${format(at, { day: 'numeric', month: 'short' })} at ${time}`;
}
