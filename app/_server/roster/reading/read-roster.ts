/** Reads a roster from a file's bytes or from pasted text. Pure: the same bytes give the same people. */
import { refused, type Refused } from '../../refusal.ts';
import { fileBytesMax, fileTooLarge, legacyEncodings, rowsMax } from '../row.ts';
import type { LegacyEncoding, Reading } from '../row.ts';
import { isBlank } from './cells.ts';
import { decode } from './decode.ts';
import { foreignFile, notText } from './foreign-file.ts';
import { pairLines } from './pair-lines.ts';
import { readTable } from './read-table.ts';
import type { TableRead } from './read-table.ts';

export type Read = { kind: 'read'; reading: Reading } | Refused;

/** A list marker from a document: a dash, a checkbox or a number. A number in its own column does not match. */
const bullet = /^ *(?:[-*•–—☐☑✓]|\[[ x]?\]|\d{1,4}[.)]) +(?=[^ ;,|\t])/gm;

const atMost = `A roster can have at most ${rowsMax}.`;
const tooMany = (rows: number) => `This list has ${rows} rows. ${atMost}`;

/** A mail program puts everyone on one line, but nobody takes ten cells. */
const isOverfull = (line: string): boolean => (line.match(/[^;,|\t]+/g)?.length ?? 0) > 10 * rowsMax;

/** `encoding` is the user's choice for a file that is not Unicode and whose letters came out wrong. */
export function readFile(bytes: Uint8Array, encoding?: LegacyEncoding): Read {
  if (bytes.length > fileBytesMax) return refused(fileTooLarge);
  const foreign = foreignFile(bytes);
  if (foreign !== null) return refused(foreign);
  const { text, guessed } = decode(bytes, encoding);
  const binary = notText(text);
  return binary === null ? readText(text, guessed) : refused(binary);
}

/**
 * Refuses a list that is empty, too long or has no email addresses. `guessed` is the encoding assumed for a file, if
 * any.
 */
export function readText(given: string, guessed: LegacyEncoding | null = null): Read {
  const text = given
    .replaceAll(/\r\n?|[\u0085\u2028\u2029]/g, '\n')
    .replace(/^\ufeff/, '')
    .replaceAll(bullet, '');
  const lines = text.split('\n').filter((line) => !isBlank(line));
  if (lines.length === 0) return refused('The list is empty.');
  // Multi-line cells cannot account for this many lines, so they need not be parsed.
  if (lines.length > 5 * rowsMax) return refused(tooMany(lines.length));
  if (lines.some(isOverfull)) return refused(`A line of this list has too many entries. ${atMost}`);
  const table = readTable(pairLines(text));
  const { rows } = table;
  if (!rows.some(({ email }) => email.includes('@')))
    return refused('No email addresses found. A roster needs one for each person.');
  if (rows.length > rowsMax) return refused(tooMany(rows.length));
  const how = [howSeparated(table), ...(guessed ? [`Read as ${legacyEncodings[guessed]} text.`] : [])];
  return { kind: 'read', reading: { rows, how: how.join(' '), guessed } };
}

const separatorNames = { ';': 'semicolons', ',': 'commas', '\t': 'tabs', '|': 'bars' };

function howSeparated({ rows: { length }, separator, headings }: TableRead): string {
  const people = length === 1 ? '1 person.' : `${length} people.`;
  const rows = length === 1 ? '1 row' : `${length} rows`;
  const read = separator === null ? people : `${rows}, separated by ${separatorNames[separator]}.`;
  if (headings === null) return read;
  const { row, titled } = headings;
  return `${read} ${titled ? `Title and headings in rows 1 to ${row}.` : `Headings in row ${row}.`}`;
}
