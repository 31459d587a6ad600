import { counted } from '#contract/text/counted.ts';

const dayMs = 86_400_000;

/** "in 6 days", or "today" once it is due. Counts 24-hour days, because the server doesn't know the reader's zone. */
export const dueWords = (dueAt: number, now: number): string =>
  dueAt > now ? `in ${counted(Math.ceil((dueAt - now) / dayMs), 'day')}` : 'today';
