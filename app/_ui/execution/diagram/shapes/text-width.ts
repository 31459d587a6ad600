/**
 * Measures text without a browser, from the advance widths of IBM Plex Sans at weight 600, measured in Chromium at the
 * diagrams' sizes. A low-density screen rounds letters to whole pixels, which lengthens a line, so each letter has the
 * largest of its widths at 11 px, at 12 px and unrounded. The regular weight is narrower, so a label never needs more
 * room than it gets.
 */

/** Hundredths of the font's size, from U+0020 to U+007E. */
const advances = [
  27, 33, 50, 67, 64, 100, 75, 27, 36, 36, 58, 64, 33, 42, 33, 29, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 36, 36, 64,
  64, 64, 50, 92, 68, 67, 67, 73, 64, 58, 75, 75, 46, 58, 68, 55, 83, 75, 75, 67, 75, 67, 64, 58, 73, 67, 95, 67, 65,
  64, 36, 46, 36, 64, 58, 64, 58, 64, 55, 64, 58, 36, 58, 59, 28, 28, 58, 33, 92, 59, 58, 64, 64, 42, 50, 36, 59, 55,
  83, 58, 55, 55, 36, 42, 36, 64,
];
const accented = 72;
/** Arrows, ideographs and other glyphs from a fallback font. */
const foreign = 105;

/** Both `size` and the result are in pixels. */
export function textWidth(text: string, size: number): number {
  let hundredths = 0;
  for (const letter of text) {
    const code = letter.codePointAt(0)!;
    hundredths += advances[code - 32] ?? (code < 0x250 || (code >= 0x2010 && code <= 0x201f) ? accented : foreign);
  }
  return (hundredths / 100) * size;
}

/** Matches every space except those between a number and its unit or noun: "19.99 EUR", "node 1". */
export function breakingSpaces(numberedNouns: readonly string[]): RegExp {
  const afterNoun = numberedNouns.map((noun) => String.raw`(?<!\b${noun} (?=\d))`);
  return new RegExp(String.raw` (?!(?:[A-Z]{3}|ms|min|s|h)\b)${afterNoun.join('')}`);
}

/** Breaks a text between words into at most `most` lines of `width`; null if it does not fit. */
export function wrapped(text: string, size: number, width: number, most: number, spaces: RegExp): string[] | null {
  const lines: string[] = [];
  for (const word of text.split(spaces)) {
    const longer = `${lines.at(-1) ?? ''} ${word}`.trim();
    if (lines.length > 0 && textWidth(longer, size) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.length <= most && lines.every((line) => textWidth(line, size) <= width) ? lines : null;
}

/** Clips a text to a width, with an ellipsis if it was too long. */
export function clipped(text: string, size: number, width: number): string {
  if (textWidth(text, size) <= width) return text;
  let kept = text;
  while (kept.length > 1 && textWidth(`${kept}…`, size) > width) kept = kept.slice(0, -1);
  return `${kept.trimEnd()}…`.toWellFormed();
}
