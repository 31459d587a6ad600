/**
 * Up to 0bcd02d5, Prisma sent each time as UTC's wall clock without an offset, and the server read it in its own zone.
 * These SQL expressions repeat and undo that, in a transaction whose `timezone` is that zone. They use casts, because
 * `at time zone` may take a zone such as CET for an abbreviation, which has no daylight saving.
 */

/** What the server stored for a true time. */
export const shifted = (time: string): string => `(${time} at time zone 'UTC')::timestamptz`;

/** The true time behind a stored one. If two fit, the later. */
export const unshifted = (time: string): string => `((${time})::timestamp at time zone 'UTC')`;

export const isVersion7 = (id: string): string => `substr(${id}::text, 15, 1) = '7'`;

/** The true time at which a version 7 UUID was made (RFC 9562). Null for any other. */
export const timeOfId = (id: string): string => `(case when ${isVersion7(id)}
  then to_timestamp(('x' || left(replace(${id}::text, '-', ''), 12))::bit(48)::bigint / 1000.0) end)`;

/** A request takes the time first, and may then wait half a minute for a connection. */
export const slackSeconds = 60;

export const areClose = (one: string, other: string): string =>
  `abs(extract(epoch from ${one} - ${other})) < ${slackSeconds}`;

/**
 * In spring a zone skips an hour, so the server stored that hour and the next alike. This takes the earlier, unless it
 * lies before `notBefore` or that is null.
 */
export function trueTime(time: string, notBefore: string): string {
  const byYesterdaysOffset = `(${unshifted(`${time} - interval '24 hours'`)} + interval '24 hours')`;
  return `case when ${shifted(byYesterdaysOffset)} = ${time}
      and ${byYesterdaysOffset} > ${notBefore} - interval '${slackSeconds} seconds'
    then ${byYesterdaysOffset} else ${unshifted(time)} end`;
}
