/** Which lines of two solutions to show side by side. Pure; lines count from 1. */

export interface Excerpt {
  first: number;
  last: number;
}

/** Lines shown above the first marked one. */
const lead = 2;

export const linesOf = (source: string): string[] => source.trimEnd().split(/\r\n|\r|\n/);

/** In any of our languages. A path alone on its line is in Go's list of imports. */
const commentOrImport = /^(\/[/*]|\*|#(\s|$)|"""|import\b|from\s+[\w.]+\s+import\b|"[\w/]+"$)/;

/** The lines that contain one of `words`, except comments and imports. */
export const linesWith = (lines: readonly string[], words: readonly string[]): number[] =>
  lines.flatMap((line, at) =>
    !commentOrImport.test(line.trimStart()) && words.some((word) => line.includes(word)) ? [at + 1] : [],
  );

/** The `size` lines with the most marks, the earliest among equals. `marked` is in ascending order. */
export function excerptOf(lineCount: number, marked: readonly number[], size: number): Excerpt {
  // The search below reads `size` marks at each mark, which takes seconds for a whole file.
  if (size >= lineCount) return { first: 1, last: lineCount };
  const marksFrom = (index: number) =>
    marked.slice(index, index + size).filter((line) => line < marked[index]! + size - lead).length;
  const best = marked.reduce((found, _, index) => (marksFrom(index) > marksFrom(found) ? index : found), 0);
  const first = Math.max(1, Math.min((marked[best] ?? 1) - lead, lineCount - size + 1));
  return { first, last: Math.min(lineCount, first + size - 1) };
}
