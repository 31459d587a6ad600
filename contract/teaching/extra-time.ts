/**
 * The time that a learner's timed attempts get on top of a kata's limit. Pure, and shared with the browser, so it must
 * not import server code.
 */

export interface ExtraTime {
  /** A percentage of the limit. */
  percent: number;
  minutes: number;
}

export const percentMax = 200;
export const minutesMax = 240;

/** The extra time for a kata with this limit, rounded up to whole minutes. */
export const extraMinutesOf = ({ percent, minutes }: ExtraTime, limitMinutes: number): number =>
  Math.ceil((limitMinutes * percent) / 100) + minutes;

/** Words extra time as "25% and 10 minutes". Returns null if there is none. */
export const extraWords = ({ percent, minutes }: ExtraTime): string | null =>
  [percent > 0 && `${percent}%`, minutes > 0 && `${minutes} ${minutes === 1 ? 'minute' : 'minutes'}`]
    .filter(Boolean)
    .join(' and ') || null;
