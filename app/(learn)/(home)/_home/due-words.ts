import { counted } from '../../../../contract/text/counted.ts';

const dayMs = 86_400_000;

/**
 * "In 6 days", "Due today", "Due 3 days ago". Counts 24-hour days, because the server doesn't know the reader's time
 * zone.
 */
export function dueWords(dueAt: number, now: number): string {
  if (dueAt > now) {
    const days = Math.ceil((dueAt - now) / dayMs);
    return `In ${counted(days, 'day')}`;
  }
  const days = Math.floor((now - dueAt) / dayMs);
  return days === 0 ? 'Due today' : `Due ${counted(days, 'day')} ago`;
}
