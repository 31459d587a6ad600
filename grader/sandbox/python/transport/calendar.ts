/** The C library's calendar, for `datetime` and a log's times. It reads no clock, and the local zone is always UTC. */
import { dayMs } from '#contract/time-units.ts';

/** `memory` is asked each time, because growing replaces the buffer. */
export function calendarImports(memory: () => ArrayBufferLike): Record<string, (...parameters: never[]) => unknown> {
  /** C's `struct tm`, up to its offset from UTC. */
  const fieldsAt = (at: number): Int32Array => new Int32Array(memory(), at, 10);

  const split = (seconds: bigint, to: number): void => {
    const date = new Date(Number(seconds) * 1_000);
    // `datetime` refuses the year 0, as it must refuse a time that `Date` cannot hold.
    const year = date.getUTCFullYear() || 0;
    const dayOfYear = (date.getTime() - new Date(0).setUTCFullYear(year)) / dayMs;
    const time = [date.getUTCSeconds(), date.getUTCMinutes(), date.getUTCHours()];
    const day = [date.getUTCDate(), date.getUTCMonth(), year - 1_900, date.getUTCDay(), dayOfYear];
    fieldsAt(to)
      .fill(0)
      .set([...time, ...day]);
  };
  return { _gmtime_js: split, _localtime_js: split };
}
