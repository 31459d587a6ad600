/** A window's length is real time, also across a clock change. Dates are wall-clock times in `zone`. */
import { counted } from '../text/counted.ts';
import { minuteMs } from '../time-units.ts';
import { momentOf, wallAt } from './moment-of.ts';
import { wallSchema } from './wall-schema.ts';

/** What a suggested window leaves for finding a seat and signing in. */
export const arrivalMinutes = 15;

const isWhole = (wall: string): boolean => wallSchema.safeParse(wall).success;

/** NaN if a date is incomplete. */
export const minutesBetween = (opens: string, closes: string, zone: string): number =>
  isWhole(opens) && isWhole(closes) ? (momentOf(closes, zone, 'due') - momentOf(opens, zone, 'opens')) / minuteMs : NaN;

/** The close of a window that lasts so long. Empty if the opening or the length is incomplete. */
export const closeAfter = (opens: string, minutes: number, zone: string): string =>
  isWhole(opens) && Number.isFinite(minutes) ? wallAt(momentOf(opens, zone, 'opens') + minutes * minuteMs, zone) : '';

/** Null unless the window cuts every attempt short. */
export function shortWindowWords(opens: string, closes: string, minutes: number, zone: string): string | null {
  const length = minutesBetween(opens, closes, zone);
  return length > 0 && length < minutes
    ? `The window lasts only ${counted(length, 'minute')}, so nobody gets the full ${minutes}.`
    : null;
}
