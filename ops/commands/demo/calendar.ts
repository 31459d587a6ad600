/** When people work: in their cohort's two classes a week, and on some evenings. */
import { minuteMs } from '#contract/time-units.ts';
import type { Random } from '#grader/sim/random.ts';

/** No attempt takes longer than this. */
const attemptMsMax = 2.5 * 60 * minuteMs;

export interface Timetable {
  /** 0 is Sunday. */
  weekdays: readonly [number, number];
  /** In this machine's time zone, like the evenings. */
  hour: number;
}

/** The start of the day that lies `days` before `moment`. */
export const dayBefore = (moment: Date, days: number): Date =>
  new Date(moment.getFullYear(), moment.getMonth(), moment.getDate() - days);

/**
 * The times at which a learner starts work, ascending, each with room for an attempt before `until`. The latest evening
 * or class is always included.
 */
export function startTimes(
  random: Random,
  { weekdays, hour }: Timetable,
  { from, until }: { from: Date; until: Date },
): Date[] {
  const latestMs = until.getTime() - attemptMsMax;
  const times: Date[] = [];
  let latest: Date | undefined;
  for (let day = from; day.getTime() <= latestMs; day = dayBefore(day, -1)) {
    const at = (hours: number, minutes: number): Date => new Date(day.getTime() + (hours * 60 + minutes) * minuteMs);
    const evening = at(19, random.below(100));
    const moments = weekdays.includes(day.getDay()) ? [at(hour, random.below(10)), evening] : [evening];
    for (const moment of moments.filter((one) => one.getTime() <= latestMs)) {
      latest = moment;
      if (random.chance(moment === evening ? 0.3 : 0.9)) times.push(moment);
    }
  }
  return latest === undefined || latest === times.at(-1) ? times : [...times, latest];
}

/** `count` of the times, evenly spread, the last one always among them. */
export function spread(times: readonly Date[], count: number): Date[] {
  const taken = Math.min(count, times.length);
  return Array.from({ length: taken }, (_, index) => times[Math.ceil(((index + 1) * times.length) / taken) - 1]!);
}
