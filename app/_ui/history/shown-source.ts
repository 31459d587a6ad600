/**
 * Limits how much of a source a page shows. Older submissions that were rejected for their size can be 1 MB, which
 * would stall the page.
 */

/** In characters. It exceeds the judge's limit, so every judged source is shown whole. */
const shownMax = 256 * 1024;

export interface ShownSource {
  text: string;
  /** How many characters are not shown. */
  leftOut: number;
}

/** Cuts at a line end if the last tenth has one, and never inside a character. */
export function shownSource(source: string, max = shownMax): ShownSource {
  if (source.length <= max) return { text: source, leftOut: 0 };
  const line = source.lastIndexOf('\n', max - 1) + 1;
  const splits = /[\uD800-\uDBFF]/.test(source.charAt(max - 1));
  const end = line > max * 0.9 ? line : splits ? max - 1 : max;
  return { text: source.slice(0, end), leftOut: source.length - end };
}
