/** Text that runs from right to left, among our words, which do not. */

/** The blocks that Unicode reserves for such scripts, as Hebrew and Arabic, and the marks that force that direction. */
export const hasRightToLeft = (text: string): boolean =>
  /[\u0590-\u08ff\u200f\u202b\u2067\ufb1d-\ufdcf\ufdf0-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u.test(
    text,
  );

/** As `<bdi>` does in a page: the text takes its own direction, and does not reorder the words around it. */
export const setApart = (text: string): string => (hasRightToLeft(text) ? `\u2068${text}\u2069` : text);
