/** Reads a roster from a file's bytes or from pasted text. Pure: the same bytes and choice give the same people. */
import {
  fileBytesMax,
  fileTooLarge,
  legacyEncodings,
  rowsMax,
  type Choice,
  type Reading,
} from '#contract/roster/row.ts';
import { counted } from '#contract/text/counted.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { decode } from './formats/decode.ts';
import { foreignText, kindOfFile, pageWithoutTable } from './formats/foreign-file.ts';
import { readMessage } from './formats/mail-header.ts';
import { asideByLabel } from './table/aside.ts';
import { holdsAddress, isBlank, isAddress } from './table/cells.ts';
import type { Grid, NamedGrid } from './table/grid.ts';
import { headingOf, isAllHeadings, isHeading } from './table/headings.ts';
import { readTable, type TableRead } from './table/read-table.ts';
import { separate } from './table/separate.ts';

export type Read = { kind: 'read'; reading: Reading } | Refused;

/** A list marker from a document: a dash, a checkbox or a number. A number in its own column does not match. */
const bullet = /^ *(?:[-*•–—☐☑✓]|\[[ x]?\]|\d{1,4}[.)]) +(?=[^ ;,|\t])/gm;

const atMost = `A roster can have at most ${rowsMax}.`;
const tooMany = (rows: number) => refused(`This list has ${rows} rows. ${atMost}`);
const noAddresses = refused('No email addresses found. A roster needs one for each person.');

/** A mail program puts everyone on one line, but nobody takes ten cells. */
const isOverfull = (line: string): boolean => (line.match(/[^;,|\t]+/g)?.length ?? 0) > 10 * rowsMax;

/** Each list starts a process, so the libraries load only for the files that need them. */
export async function readFile(bytes: Uint8Array, choice: Choice = {}): Promise<Read> {
  if (bytes.length > fileBytesMax) return refused(fileTooLarge);
  const file = kindOfFile(bytes);
  if (file.kind === 'foreign') return refused(file.advice);
  if (file.kind === 'workbook') {
    const workbook = await (await import('./formats/workbook.ts')).readWorkbook(bytes);
    return workbook.kind === 'read' ? readSheets(workbook.grids, choice) : workbook;
  }
  const { text, guessed } = decode(bytes, choice.encoding);
  const advice = foreignText(text);
  if (advice !== null) return refused(advice);
  const grids = /<(!doctype html|html|table)[\s>]/i.test(text)
    ? (await import('./formats/web-page.ts')).readWebPage(text)
    : null;
  if (grids?.length === 0) return refused(pageWithoutTable);
  const read = grids === null ? readText(text, choice) : readSheets(grids, choice);
  if (read.kind !== 'read' || guessed === null) return read;
  const how = `${read.reading.how} Read as ${legacyEncodings[guessed]} text.`;
  return { kind: 'read', reading: { ...read.reading, how, guessed } };
}

/** Refuses a list that is empty, too long or has no email addresses. */
export function readText(given: string, choice: Choice = {}): Read {
  const text = given
    .replaceAll(/\r\n?|[\u0085\u2028\u2029]/g, '\n')
    .replace(/^\ufeff/, '')
    .replaceAll(bullet, '');
  const lines = text.split('\n').filter((line) => !isBlank(line));
  if (lines.length === 0) return refused('The list is empty.');
  // Multi-line cells cannot account for this many lines, so they need not be parsed.
  if (lines.length > 5 * rowsMax) return tooMany(lines.length);
  if (lines.some(isOverfull)) return refused(`A line of this list has too many entries. ${atMost}`);
  const message = readMessage(text);
  if (message.kind === 'recipients')
    return finish({ rows: message.rows, layout: null, regular: false, headings: null }, null);
  const grid = separate(pairLines(message.text));
  return finish(readTable(grid, choice), grid.separator);
}

/** Unless the instructor chose, takes the visible sheet with the most people that is not named after others. */
function readSheets(all: readonly NamedGrid[], choice: Choice): Read {
  const people = ({ rows }: Grid) => rows.filter((row) => row.some(holdsAddress)).length;
  const grids = all.filter((grid) => people(grid) > 0);
  const isAside = ({ name }: NamedGrid) =>
    asideByLabel(name) !== null || (/^\S+$/.test(name) && headingOf(name).whose === 'other');
  const weights = grids.map((grid) => people(grid) / (grid.hidden || isAside(grid) ? 1e6 : 1));
  const taken = choice.sheet ?? weights.indexOf(Math.max(...weights));
  const grid = grids[taken];
  if (grid === undefined) return noAddresses;
  if (grid.rows.length > 5 * rowsMax) return tooMany(grid.rows.length);
  const read = finish(readTable(grid, choice), null);
  if (read.kind !== 'read' || grids.length === 1) return read;
  const names = grids.map((one) => `${one.name.slice(0, 80)} (${counted(people(one), 'row')})`);
  return { kind: 'read', reading: { ...read.reading, sheets: { names, taken } } };
}

function finish(table: TableRead, separator: Grid['separator']): Read {
  const { rows, layout } = table;
  // If the table has addresses elsewhere, the instructor can still choose that column.
  const hasAddresses =
    rows.some(({ email }) => email.includes('@')) || layout?.columns.some(({ sample }) => holdsAddress(sample));
  if (!hasAddresses) return noAddresses;
  // Dropped students and a gradebook's extra rows do not count, within reason.
  if (rows.filter(({ aside }) => !aside).length > rowsMax || rows.length > 2 * rowsMax) return tooMany(rows.length);
  return { kind: 'read', reading: { rows, how: howRead(table, separator), guessed: null, layout, sheets: null } };
}

const separatorNames = { ';': 'semicolons', ',': 'commas', '\t': 'tabs', '|': 'bars' };

function howRead({ rows: { length }, regular, headings }: TableRead, separator: Grid['separator']): string {
  const people = length === 1 ? '1 person.' : `${length} people.`;
  const rows = `${counted(length, 'row')}${separator ? `, separated by ${separatorNames[separator]}` : ''}.`;
  const where =
    headings &&
    (headings.titled ? `Title and headings in rows 1 to ${headings.row}.` : `Headings in row ${headings.row}.`);
  return [length === 0 ? null : regular ? rows : people, where].filter(Boolean).join(' ');
}

/**
 * Web pages and address books put a name on one line and its address on the next. Joins each such pair if the whole
 * text has that form.
 */
function pairLines(text: string): string {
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
