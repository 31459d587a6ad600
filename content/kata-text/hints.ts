/** Reads a hints.md. Pure. */
import { rulesIn } from './markers.ts';
import type { KataText } from './parse-text.ts';
import { cutText, hasHashes, type Section } from './sections.ts';
import { firstLine } from './tree.ts';

/**
 * One hint per `##` heading, or per `#` if there is no other. Beside those, a `#` is the file's title, unless a marker
 * follows it. With `lines`, headings on other lines stay inside their hints.
 */
export function hintSections(text: KataText, lines?: readonly number[]): Section[] {
  const cutAt = (depth: number): Section[] =>
    cutText(text, (heading, next) => {
      const isMarked = heading.depth === 1 && next?.type === 'html' && rulesIn([next]).length > 0;
      return (
        (heading.depth === depth || isMarked) &&
        hasHashes(text, heading) &&
        (lines?.includes(firstLine(heading)) ?? true)
      );
    }).slice(1);
  const hints = cutAt(2);
  return hints.length > 0 || /^## /m.test(text.source) ? hints : cutAt(1);
}
