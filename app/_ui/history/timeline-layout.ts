/** Spaces a timeline's events by their times, and cuts out long pauses. Pure. */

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
