import { dayMs } from '../time-units.ts';

/**
 * Wall-clock dates such as `2027-02-12T23:59`, and their wording. The browser imports this file, so it must stay pure.
 * The month names are listed here because Node and browsers disagree about "Sept".
 */
const weekdays = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** A date further away than this is ambiguous without its year. */
const yearlessDaysMax = 180;

const midnightOf = (wall: string): number => Date.parse(`${wall.slice(0, 10)}T00:00Z`);

/** "Fri" */
export const weekdayOf = (wall: string): string => weekdays[new Date(midnightOf(wall)).getUTCDay()]!;

/** "23:59" */
export const timeOf = (wall: string): string => wall.slice(11, 16);

/** "Fri 12 Feb", or "Fri 12 Feb 2027" if that is far from `today`. */
export function dayWords(wall: string, today: string): string {
  const day = new Date(midnightOf(wall));
  const far = Math.abs(day.getTime() - midnightOf(today)) > yearlessDaysMax * dayMs;
  const words = `${weekdayOf(wall)} ${day.getUTCDate()} ${months[day.getUTCMonth()]}`;
  return far ? `${words} ${day.getUTCFullYear()}` : words;
}

/** "12 Feb", for the head of a narrow column. */
export const shortDay = (wall: string): string =>
  `${Number(wall.slice(8, 10))} ${months[Number(wall.slice(5, 7)) - 1]}`;

const nearDays: Readonly<Record<number, string>> = { [-1]: 'yesterday', 0: 'today', 1: 'tomorrow' };

/** "tomorrow", and further away "Fri 12 Feb". */
export const nearDayWords = (wall: string, today: string): string =>
  nearDays[(midnightOf(wall) - midnightOf(today)) / dayMs] ?? dayWords(wall, today);

/** "Fri 12 Feb, 23:59" */
export const wallWords = (wall: string, today: string): string => `${dayWords(wall, today)}, ${timeOf(wall)}`;

/** What the reader's own clock shows at a moment, in ms since 1970. */
export function ownWall(ms: number): string {
  const at = new Date(ms);
  const two = (part: number): string => String(part).padStart(2, '0');
  const day = `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
  return `${day}T${two(at.getHours())}:${two(at.getMinutes())}`;
}
