import { minuteMs } from '#contract/time-units.ts';

/** How long a one-time link still works, roughly. */
export function untilInWords(end: Date): string {
  const minutes = Math.max(1, Math.round((end.getTime() - Date.now()) / minuteMs));
  if (minutes >= 120) return `${Math.round(minutes / 60)} hours`;
  return `${minutes} ${minutes === 1 ? 'minute' : 'minutes'}`;
}
