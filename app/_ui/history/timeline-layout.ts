import type { TimelineItem } from './timeline-item.ts';

/** Spaces a timeline's events by their times, cuts out long pauses, and picks the two versions to compare. Pure. */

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

type Version = Pick<TimelineItem, 'id' | 'glyph'>;

const isPass = ({ glyph }: Version): boolean => glyph.kind === 'submission' && glyph.outcome === 'passed';

/**
 * Two ids, older first. The most telling pair is the change that turned a failure into a pass, then the latest change
 * between submissions. Submitting saves a draft with the same text, so a lone submission is compared with the first
 * draft, not with its neighbour.
 */
export function suggestedPair(versions: readonly Version[]): string[] {
  const submissions = versions.filter(({ glyph }) => glyph.kind === 'submission');
  const firstPass = submissions.findIndex(isPass);
  const pair =
    firstPass > 0
      ? submissions.slice(firstPass - 1, firstPass + 1)
      : submissions.length > 1
        ? submissions.slice(-2)
        : submissions.length === 1
          ? versions.filter((_version, index) => index === 0 || index === versions.length - 1)
          : versions.slice(-2);
  return pair.map(({ id }) => id);
}
