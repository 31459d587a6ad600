/** An undo history, rewritten as if another tab's changes had always been there. Pure, and line by line. */
import { compareLines } from '#ui/text/line-difference.ts';

/** An edit: `lines` replace the lines from `start` up to `end`, counted from 0. */
interface Step {
  start: number;
  end: number;
  lines: string[];
}

const linesOf = (text: string): string[] => text.split(/\r?\n/);

/**
 * The texts that undo should give after `theirs` has replaced `mine`, newest first. `earlier` holds the texts that it
 * would have given. The history ends at the first edit whose lines the other tab has changed, because undoing it would
 * destroy that change.
 */
export function rebaseHistory(mine: string, earlier: Iterable<string>, theirs: string): string[] {
  const { lineNow } = compareLines(mine, theirs);
  let current = linesOf(mine);
  /** For each line of `current`, its index in the rewritten text; null if the other tab changed it. */
  let places = current.map((_, index) => lineNow(index + 1)).map((line) => (line === null ? null : line - 1));
  let rebased = linesOf(theirs);
  const history: string[] = [];
  for (const text of earlier) {
    const before = linesOf(text);
    const { start, end, lines } = stepBetween(current, before);
    if (start === end && lines.length === 0) continue;
    const place = placeOf(places, start, end);
    if (place === null) break;
    rebased = [...rebased.slice(0, place), ...lines, ...rebased.slice(place + end - start)];
    history.push(rebased.join('\n'));
    const growth = lines.length - (end - start);
    places = [
      ...places.slice(0, start),
      ...lines.map((_, index) => place + index),
      ...places.slice(end).map((later) => (later === null ? null : later + growth)),
    ];
    current = before;
  }
  return history;
}

/** The smallest single step that turns `from` into `to`. */
function stepBetween(from: readonly string[], to: readonly string[]): Step {
  const shorter = Math.min(from.length, to.length);
  let head = 0;
  let tail = 0;
  while (head < shorter && from[head] === to[head]) head++;
  while (head + tail < shorter && from.at(-1 - tail) === to.at(-1 - tail)) tail++;
  return { start: head, end: from.length - tail, lines: to.slice(head, to.length - tail) };
}

/** Where the lines from `start` up to `end` begin now; null unless they are still together and unchanged. */
function placeOf(places: readonly (number | null)[], start: number, end: number): number | null {
  const first = places[start] ?? null;
  if (start < end)
    return first !== null && places.slice(start, end).every((place, index) => place === first + index) ? first : null;
  // Deleted lines return next to either of their old neighbours.
  const above = start === 0 ? -1 : (places[start - 1] ?? null);
  return above === null ? first : above + 1;
}
