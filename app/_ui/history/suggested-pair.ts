/** Which two versions to compare until the reader chooses. Pure. */
import type { TimelineItem } from './timeline-item.ts';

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
