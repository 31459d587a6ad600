/** Compares two sources line by line: how much changed, and where an old line is now. */
import { diffArrays } from 'diff';

/** The default work limit. A learner who changed more than it covers needs no exact figure. */
const cellsMaxForOne = 4_000_000;

export interface LineDifference {
  /** Lines changed, added or removed; a changed line counts once. */
  edited: number;
  /** The number of lines that only `after` has, and that only `before` has. A changed line counts in both. */
  added: number;
  removed: number;
  /** Maps a line of `before` to its line in `after`, both from 1. Null if it was changed or removed. */
  lineNow(line: number): number | null;
}

/**
 * Compares two sources, treating \n and \r\n alike. `cellsMax` limits the cells of the edit graph that the search may
 * visit, so pass less when comparing many pairs. Beyond the limit, everything between the first and the last change
 * counts as rewritten.
 */
export function compareLines(before: string, after: string, cellsMax = cellsMaxForOne): LineDifference {
  const a = before.split(/\r?\n/);
  const b = after.split(/\r?\n/);
  const kept = keptLines(a, b, cellsMax);
  const same = kept.filter((to) => to >= 0).length;
  // An empty text has no lines, although splitting it gives one.
  const changed = (text: string, lines: number): number => (text === '' ? 0 : lines - same);
  return {
    edited: countEdited(kept, a.length, b.length),
    added: changed(after, b.length),
    removed: changed(before, a.length),
    lineNow: (line) => (kept[line - 1] ?? -1) + 1 || null,
  };
}

/** Maps each index in `a` to its index in `b`, or to −1 if the line is gone. The matches ascend. */
function keptLines(a: readonly string[], b: readonly string[], cellsMax: number): number[] {
  const kept = new Array<number>(a.length).fill(-1);
  let start = 0;
  while (start < a.length && start < b.length && a[start] === b[start]) kept[start] = start++;
  let tail = 0;
  while (tail < a.length - start && tail < b.length - start && a[a.length - 1 - tail] === b[b.length - 1 - tail]) {
    kept[a.length - 1 - tail] = b.length - 1 - tail;
    tail++;
  }
  const middle = matchMiddle(a.slice(start, a.length - tail), b.slice(start, b.length - tail), cellsMax);
  middle.forEach((to, from) => (kept[start + from] = to < 0 ? -1 : start + to));
  return kept;
}

function matchMiddle(a: readonly string[], b: readonly string[], cellsMax: number): number[] {
  const matched = new Array<number>(a.length).fill(-1);
  const from = sharedLines(a, b);
  const to = sharedLines(b, a);
  const maxEditLength = editsMax(from.length + to.length, cellsMax);
  const before = from.map((index) => a[index]!);
  const after = to.map((index) => b[index]!);
  let i = 0;
  let j = 0;
  for (const { added, removed, count } of diffArrays(before, after, { maxEditLength }) ?? []) {
    if (added) j += count;
    else if (removed) i += count;
    else for (let left = count; left > 0; left--) matched[from[i++]!] = to[j++]!;
  }
  return matched;
}

/**
 * Myers's search compares at most lines × edits pairs. It also extends about edits² / 2 paths, and each costs far more
 * than a comparison, so we limit both. Unlike a timeout, a limit on edits gives the same answer on every machine.
 */
const editsMax = (lines: number, cellsMax: number): number =>
  Math.floor(Math.min(cellsMax / lines, Math.sqrt(cellsMax / 8)));

/**
 * Indexes of the lines that also occur in `others`. No other line can match, so leaving them out makes a rewrite cheap
 * to compare.
 */
function sharedLines(lines: readonly string[], others: readonly string[]): number[] {
  const known = new Set(others);
  return [...lines.keys()].filter((index) => known.has(lines[index]!));
}

/** Each gap between kept lines counts as its removed lines or its added lines, whichever are more. */
function countEdited(kept: readonly number[], before: number, after: number): number {
  let edited = 0;
  let lastBefore = -1;
  let lastAfter = -1;
  const close = (i: number, j: number) => {
    edited += Math.max(i - lastBefore - 1, j - lastAfter - 1);
    lastBefore = i;
    lastAfter = j;
  };
  kept.forEach((to, from) => to >= 0 && close(from, to));
  close(before, after);
  return edited;
}
