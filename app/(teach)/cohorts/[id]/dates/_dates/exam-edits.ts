/** What the course form fills in by itself, so that an exam needs little more than its opening. Pure. */
import { readMinutes } from '#content/course/exam-fields.ts';
import { usualTimes } from '#content/course/plan.ts';
import { arrivalMinutes } from '#contract/teaching/exam-window.ts';
import { minutesAfter } from '#contract/text/wall-time.ts';
import { dateFieldsOf, wallOf, type Fields } from './fields.ts';

/** Completes a new exam's window. Without an opening, it takes the morning of the due day, but tomorrow at the earliest. */
export function suggestedWindow(values: Fields, kata: string, minutes: number, today: string): Fields {
  const typed = wallOf(values, 'opens', kata);
  const due = wallOf(values, 'due', kata);
  if (typed !== null && due !== null) return {};
  const tomorrow = minutesAfter(today, 24 * 60);
  const opens = typed ?? `${(due !== null && due > tomorrow ? due : tomorrow).slice(0, 10)}T${usualTimes.opens}`;
  const closes = minutesAfter(opens, minutes + arrivalMinutes);
  return { ...dateFieldsOf(kata, 'opens', opens), ...dateFieldsOf(kata, 'due', closes) };
}

/** A suggested close follows the opening and the minutes. One that the instructor chose only stays on the same day. */
export function withClose(given: Fields, values: Fields, kata: string): Fields {
  const opensDay = `opens-day:${kata}`;
  const dueDay = `due-day:${kata}`;
  if (dueDay in given || `due-time:${kata}` in given) return given;
  const before = Object.entries(suggestedClose(values, kata));
  if (before.every(([field, value]) => values[field] === value))
    return { ...given, ...suggestedClose({ ...values, ...given }, kata) };
  return opensDay in given && values[opensDay] === values[dueDay] ? { ...given, [dueDay]: given[opensDay]! } : given;
}

/** Fields are empty or invalid between two keys, and the close must still follow afterwards. */
function suggestedClose(values: Fields, kata: string): Fields {
  const minutes = readMinutes(values[`minutes:${kata}`]) || 0;
  const opens = wallOf(values, 'opens', kata);
  return dateFieldsOf(kata, 'due', opens && minutesAfter(opens, minutes + arrivalMinutes));
}
