/** A submission's source as lines to show, and the line that its verdict blames. Pure. */
import { visibleText } from '#content/words/visible-text.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { asLesson } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { lineOf } from '#ui/verdict/words.ts';

/** The page draws several elements per line, so a source full of line breaks would stall it without this limit. */
export const linesMax = 5000;

export interface SourceLines {
  /** Safe to show. */
  lines: string[];
  /** Characters after the last line. */
  leftOut: number;
}

export function sourceLines(source: string): SourceLines {
  const parts = source.split(/(\r\n|\r|\n)/, linesMax * 2);
  // `visibleText` would drop a terminal's escape sequence, and with it the code that follows.
  const lines = parts.filter((_, index) => index % 2 === 0).map((line) => visibleText(line.replaceAll('\u001b', '␛')));
  return { lines, leftOut: source.length - parts.join('').length };
}

/** The highlighter's time grows faster than a crafted source does, and the reader may not be its author. */
export const isWorthColouring = (lines: readonly string[]): boolean =>
  lines.every(({ length }) => length <= 400) && lines.reduce((sum, { length }) => sum + length, 0) <= 24_000;

/** The mistake's line, or else where its function is first named, or else 1. `verdict` is null while it is judged. */
export function blamedLine(verdict: Verdict | null, lines: readonly string[]): number {
  if (verdict === null) return 1;
  const lead = leadOf(asLesson(verdict));
  const violation = lead?.cause ?? lead;
  const name = violation?.within?.match(/[\w$]+/g)?.at(-1);
  const named = name === undefined ? 0 : lines.findIndex((line) => line.includes(`${name}(`)) + 1;
  const line = violation?.line ?? lineOf(asLesson(verdict))?.line ?? named;
  return Math.min(Math.max(line, 1), lines.length);
}

/** The line that an address asks for. One beyond those that are shown is the last. */
export const askedLine = (given: string | null, lines: readonly string[]): number | null =>
  given !== null && /^[1-9]\d{0,8}$/.test(given) ? Math.min(Number(given), lines.length) : null;
