/** A cohort's date in the words of somebody who may live by another clock. Pure. */
import type { DateAt } from '../../../_server/assignment/next-date.ts';
import { nearDayWords, timeOf, wallWords, weekdayOf } from '../../../../records/cohort/wall-time.ts';
import { placeOf } from '../../../_server/assignment/zones.ts';

export interface DateWords {
  when: string;
  /** The same moment on the cohort's clock; null where that shows the same, or stands in `when`. */
  there: string | null;
}

/** `own`: what the reader's clock shows at that moment, and now; null while nobody knows. */
export function dateWords({ wall, zone }: DateAt, own: { wall: string; today: string } | null): DateWords {
  if (own === null) return { when: `${wallWords(wall, wall)} ${placeOf(zone)}`, there: null };
  const when = `${nearDayWords(own.wall, own.today)}, ${timeOf(own.wall)}`;
  if (own.wall === wall) return { when, there: null };
  const sameDay = own.wall.slice(0, 10) === wall.slice(0, 10);
  return { when, there: `${sameDay ? '' : `${weekdayOf(wall)} `}${timeOf(wall)} ${placeOf(zone)}` };
}
