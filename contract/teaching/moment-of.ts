/**
 * Converts between wall-clock times and instants. Only this module imports the library that knows when clocks change.
 */
import { Temporal } from 'temporal-polyfill';
import { dayMs, minuteMs } from '../time-units.ts';

/** A date's purpose. It decides ambiguous times, so that a clock change never costs learners time. */
export type DateRole = 'opens' | 'due';

const conversionsMax = 10_000;

/** The library is slow, and every page of a class converts the same few dates. */
function convertOnce<Result>(known: Map<string, Result>, key: string, convert: () => Result): Result {
  if (known.size >= conversionsMax) known.clear();
  const result = known.get(key) ?? convert();
  known.set(key, result);
  return result;
}

const moments = new Map<string, number>();
const walls = new Map<string, string>();

/**
 * The instant, in ms since 1970, at which clocks in a zone show `wall`. In an hour that occurs twice, a kata opens at
 * the first occurrence and is due at the second. For a skipped time such as 02:30, it opens at 01:30 and is due at
 * 03:30.
 */
export function momentOf(wall: string, zone: string, role: DateRole): number {
  const disambiguation = role === 'opens' ? 'earlier' : 'later';
  return convertOnce(
    moments,
    `${wall} ${role} ${zone}`,
    () => Temporal.PlainDateTime.from(wall).toZonedDateTime(zone, { disambiguation }).epochMilliseconds,
  );
}

/** The wall-clock time in a zone at an instant: `2027-02-12T23:59`. */
export const wallAt = (ms: number, zone: string): string =>
  convertOnce(walls, `${ms} ${zone}`, () =>
    Temporal.Instant.fromEpochMilliseconds(ms)
      .toZonedDateTimeISO(zone)
      .toPlainDateTime()
      .toString({ smallestUnit: 'minute' }),
  );

/**
 * As `wallAt`, for thousands of instants: a date whose UTC fields hold the wall-clock time. It asks the library only
 * once for a day on which the clocks do not change.
 */
export function wallDatesIn(zone: string): (ms: number) => Date {
  const offsetAt = (ms: number): number =>
    Temporal.Instant.fromEpochMilliseconds(ms).toZonedDateTimeISO(zone).offsetNanoseconds / 1e6;
  const known = new Map<number, number>();
  const offsetOn = (day: number): number => known.get(day) ?? known.set(day, offsetAt(day * dayMs)).get(day)!;
  return (ms) => {
    const day = Math.floor(ms / dayMs);
    const offsetMs = offsetOn(day) === offsetOn(day + 1) ? offsetOn(day) : offsetAt(ms);
    return new Date(Math.floor((ms + offsetMs) / minuteMs) * minuteMs);
  };
}

/** Whether the functions here accept `zone`. Intl accepts more names than they do. */
export function computesWith(zone: string): boolean {
  try {
    wallAt(0, zone);
    return true;
  } catch {
    return false;
  }
}

/**
 * How a clock change affects a date: either its hour is skipped and `shown` replaces it, or the hour occurs twice. Null
 * for almost all dates.
 */
export function oddHourOf(
  wall: string,
  zone: string,
  role: DateRole,
): { kind: 'skipped'; shown: string } | { kind: 'twice' } | null {
  const shown = wallAt(momentOf(wall, zone, role), zone);
  if (shown !== wall) return { kind: 'skipped', shown };
  return momentOf(wall, zone, 'opens') === momentOf(wall, zone, 'due') ? null : { kind: 'twice' };
}

export interface ClockChange {
  /** The wall-clock time just after the change. */
  wall: string;
  direction: 'forward' | 'back';
}

const aYearMs = 366 * dayMs;

/** The zone's next clock change, or null if there is none within a year. */
export function nextClockChange(ms: number, zone: string): ClockChange | null {
  const from = Temporal.Instant.fromEpochMilliseconds(ms).toZonedDateTimeISO(zone);
  const change = from.getTimeZoneTransition('next');
  if (change === null || change.epochMilliseconds - ms > aYearMs) return null;
  const forward = change.offsetNanoseconds > from.offsetNanoseconds;
  return { wall: wallAt(change.epochMilliseconds, zone), direction: forward ? 'forward' : 'back' };
}
