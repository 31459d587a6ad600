/** Handles a name on one line and its address on the next, as copied from web pages and address books. */
import { holdsAddress, isAddress } from './table/cells.ts';
import { isAllHeadings, isHeading } from './table/headings.ts';

/** Joins each pair of lines if the whole text has that form. Otherwise returns it unchanged. */
export function pairLines(text: string): string {
  const all = text.split('\n').filter((line) => line.trim() !== '');
  const lines = all.slice(all.findIndex((line) => !isHeading(line) && !isAllHeadings([line])));
  // A single name and a single address could equally be two incomplete people.
  if (lines.length % 2 === 1 || lines.length < 4) return text;
  const pairs = Array.from(
    { length: lines.length / 2 },
    (_, pair) => [lines[2 * pair]!, lines[2 * pair + 1]!] as const,
  );
  const named = (name: 0 | 1) => pairs.every((pair) => !holdsAddress(pair[name]) && isAddress(pair[1 - name]!));
  return named(0) || named(1) ? pairs.map((pair) => pair.join('\t')).join('\n') : text;
}
