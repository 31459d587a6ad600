/** Spaces a timeline's events in proportion to their times, and cuts out long pauses. Pure. */

/** The gap before an event: a distance in px, or the length of a cut in ms. */
export type Gap = { kind: 'open'; px: number } | { kind: 'cut'; ms: number };

/** The length of a minute on the axis. Pauses longer than `cutMs` are cut. */
const pxPerMinute = 14;
const cutMs = 4 * 60_000;

/** `times` are ascending ms from any origin. Returns one gap per event, and the first is zero. */
export function gapsBetween(times: readonly number[]): Gap[] {
  return times.map((at, index): Gap => {
    const ms = at - (times[index - 1] ?? at);
    return ms > cutMs ? { kind: 'cut', ms } : { kind: 'open', px: Math.round((ms / 60_000) * pxPerMinute) };
  });
}

/** Toggles a mark. At most two items are marked, in the order of marking, and a third replaces the older mark. */
export function mark(marked: readonly string[], id: string): string[] {
  return marked.includes(id) ? marked.filter((one) => one !== id) : [...marked, id].slice(-2);
}

/**
 * Sorts the marked ids older first, so that a comparison reads from before to after. `order` lists all ids, oldest
 * first.
 */
export const inTimeOrder = (marked: readonly string[], order: readonly string[]): string[] =>
  [...marked].sort((one, other) => order.indexOf(one) - order.indexOf(other));
