import { ownWall } from '#domain/cohort/wall-time.ts';
import type { DateAt } from '#server/assignment/next-date.ts';
import { useAwake } from '#ui/browser/use-awake.ts';
import { dateWords, type DateWords } from './date-words.ts';

/** The server doesn't know the reader's time zone, so only the cohort's time shows until the page hydrates. */
export function useDateWords(): (date: DateAt) => DateWords {
  const awake = useAwake();
  return (date) => dateWords(date, awake ? { wall: ownWall(date.atMs), today: ownWall(Date.now()) } : null);
}
