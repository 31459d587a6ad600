/** What the form for other dates starts with. Pure. */
import type { WallDates } from '#content/course/course.ts';
import { arrivalMinutes, closeAfter } from '#contract/teaching/window-length.ts';
import type { Windows } from '#server/summaries/other-window/windows.ts';
import { hasUnusedWindow, type Holder } from './holders.ts';

/** An exam's are from now, for long enough, but never open a window early or close one early. */
export function suggestedDates(holder: Holder, { today, minutes, zone }: Windows): WallDates {
  if (minutes === null) return holder.window ?? { opens: null, due: null, closes: null };
  const fromNow = { opens: today, due: null, closes: closeAfter(today, minutes + arrivalMinutes, zone) };
  if (holder.next > 1 && !hasUnusedWindow(holder)) return fromNow;
  const present = holder.window ?? holder.inherited;
  return present.opens! > today || present.closes! >= fromNow.closes ? present : fromNow;
}
