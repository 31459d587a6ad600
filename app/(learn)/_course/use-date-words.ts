import { placeOf } from '#contract/teaching/zones.ts';
import { ownWall, nearDayWords, timeOf, wallWords, weekdayOf } from '#contract/text/wall-time.ts';
import type { DateAt } from '#domain/work/access/own-courses.ts';
import { useAwake } from '#ui/browser/use-awake.ts';

export interface DateWords {
  when: string;
  /** The same moment in the cohort's time zone. Null if it reads the same, or if `when` already shows it. */
  there: string | null;
}

/**
 * Words a cohort's date for a reader who may be in another time zone. `own` holds the reader's wall clock at that
 * moment and now. It is null until their time zone is known.
 */
export function dateWords({ wall, zone }: DateAt, own: { wall: string; today: string } | null): DateWords {
  if (own === null) return { when: `${wallWords(wall, wall)} ${placeOf(zone)}`, there: null };
  const when = `${nearDayWords(own.wall, own.today)}, ${timeOf(own.wall)}`;
  if (own.wall === wall) return { when, there: null };
  const sameDay = own.wall.slice(0, 10) === wall.slice(0, 10);
  return { when, there: `${sameDay ? '' : `${weekdayOf(wall)} `}${timeOf(wall)} ${placeOf(zone)}` };
}

/** The server doesn't know the reader's time zone, so only the cohort's time shows until the page hydrates. */
export function useDateWords(): (date: DateAt) => DateWords {
  const awake = useAwake();
  return (date) => dateWords(date, awake ? { wall: ownWall(date.atMs), today: ownWall(Date.now()) } : null);
}
