/** Chooses the two versions to compare: those that the reader marks, or a suggestion. Pure. */
import type { TimelineItem } from './timeline-item.ts';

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
