/** Describes the events that the judge had no room to keep, at the point where the story resumes. */
import { inLine } from '#content/words/reading.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { Omitted, Trace } from '#contract/verdict/trace.ts';
import type { Line } from './fold.ts';

/** "2,455 more calls of get", "5,681 more events". */
export const gapInWords = ({ events, what }: Omitted): string =>
  what === undefined ? counted(events, 'more event') : inLine(what, 40);

/** What is missing between a line and the one before it; null if nothing is. Several gaps count as one. */
export function gapBefore({ omitted }: Trace, lines: readonly Line[], place: number): string | null {
  if (!omitted) return null;
  const after = lastOf(lines[place - 1]);
  const next = lastOf(lines[place]);
  const within = omitted.filter(({ before }) => before > after && before <= next);
  if (within.length === 0) return null;
  return gapInWords(within.length === 1 ? within[0]! : { before: next, events: sumOf(within) });
}

const lastOf = (line: Line | undefined): number => (!line ? -1 : line.kind === 'event' ? line.index : line.last);

/** A warning for the state after an event; empty if no earlier event is missing. */
export function gapNotes({ omitted = [] }: Trace, index: number): string[] {
  const missing = sumOf(omitted.filter(({ before }) => before <= index));
  if (missing === 0) return [];
  const events = missing === 1 ? '1 earlier event is' : `${grouped(missing)} earlier events are`;
  return [`${events} omitted, so some state may be missing here, such as a pending call.`];
}

const sumOf = (gaps: readonly Omitted[]): number => gaps.reduce((sum, { events }) => sum + events, 0);
