/** Reads the sheets of an .xlsx workbook. A small file can describe a vast one, so its sizes are checked first. */
import { posix } from 'node:path';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import readWorkbookFile from 'read-excel-file/universal';
import { refused, type Refused } from '#server/refusal.ts';
import { holdsAddress } from '../table/cells.ts';
import { gridOf, type NamedGrid, withLink } from '../table/grid.ts';
import { formatDigits } from './number-format.ts';
import {
  attribute,
  elements,
  type FormattedCell,
  isWhole,
  type Link,
  type Merge,
  numberFormats,
  prepareSheet,
} from './sheet-xml.ts';

const unpackedBytesMax = 32_000_000;
const cellsMax = 5_000_000;
const relationsPath = 'xl/_rels/workbook.xml.rels';
const isNeeded = /^xl\/(worksheets\/|_rels\/|workbook|styles|sharedStrings)/;

const copyInstead = 'Copy the list into a new workbook, or copy its columns and paste them here.';
const tooLarge = refused(`This workbook unpacks to more than 32 MB. ${copyInstead}`);
const tooWide = refused(`This workbook’s sheets span more than 5 million cells. ${copyInstead}`);
const damaged = refused('This workbook is damaged or incomplete. Download it again, or open it and save it as CSV.');

export async function readWorkbook(bytes: Uint8Array): Promise<{ kind: 'read'; grids: NamedGrid[] } | Refused> {
  try {
    const parts = unpack(bytes);
    return parts === null ? tooLarge : await readParts(parts);
  } catch {
    // Both libraries throw plain errors for any file that they cannot parse.
    return damaged;
  }
}

/** Returns null if the parts are too large. fflate never writes more than the size that an entry declares. */
function unpack(bytes: Uint8Array): Record<string, Uint8Array> | null {
  const isXml = (name: string) => /\.(xml|rels)$/i.test(name);
  let total = 0;
  unzipSync(bytes, {
    filter({ name, size, originalSize }) {
      if (isXml(name)) total += Math.max(size, originalSize);
      return false;
    },
  });
  if (total > unpackedBytesMax) return null;
  const entries = Object.entries(unzipSync(bytes, { filter: ({ name }) => isXml(name) }));
  return Object.fromEntries(entries.map(([name, part]) => [partName(name, '/'), part]));
}

/** Excel finds a part in any case and with either slash. The library needs one spelling. */
const partName = (path: string, folder: string): string =>
  posix.resolve(folder, path.replaceAll('\\', '/')).slice(1).toLowerCase().replace('sharedstrings', 'sharedStrings');

async function readParts(parts: Record<string, Uint8Array>): Promise<{ kind: 'read'; grids: NamedGrid[] } | Refused> {
  // fflate cuts a part short at its declared size, and half a sheet would pass for a smaller class.
  if (!Object.entries(parts).every(([path, part]) => !isNeeded.test(path) || isWhole(strFromU8(part)))) return damaged;
  const text = (path: string) => strFromU8(parts[path] ?? new Uint8Array());
  const relations = text(relationsPath).replaceAll(
    /(?<=\sTarget=(["'])).*?(?=\1)/g,
    (target) => `/${partName(target, '/xl')}`,
  );
  const paths = new Map(
    elements(relations, 'Relationship').map((one) => [attribute(one, 'Id'), attribute(one, 'Target')?.slice(1)]),
  );
  const formats = numberFormats(text('xl/styles.xml'));
  const sheets = elements(text('xl/workbook.xml'), 'sheet').map((one) => {
    const path = paths.get(attribute(one, 'id')) ?? '';
    const hidden = (attribute(one, 'state') ?? 'visible') !== 'visible';
    return { path, hidden, ...prepareSheet(text(path), text(path.replace(/[^/]+$/, '_rels/$&.rels')), formats) };
  });
  if (!(sheets.reduce((sum, { span }) => sum + span, 0) <= cellsMax)) return tooWide;

  // The library gets the parts that were measured, not the file, whose two lists of entries may disagree.
  const prepared = Object.fromEntries(sheets.map(({ path, xml }) => [path, strToU8(xml)]));
  const packed = zipSync({ ...parts, [relationsPath]: strToU8(relations), ...prepared }, { level: 0 });
  const read = await readWorkbookFile(packed.slice().buffer, { parseNumber: numberText });
  const grids = read.map(({ sheet, data = [] }, index) => {
    const { hidden = false, links = [], merges = [], formatted = [] } = sheets[index] ?? {};
    const rows = withFormats(
      data.map((row) => row.map(cellText)),
      formatted,
    );
    return { name: sheet, hidden, ...gridOf(filledDown(linked(rows, links), merges)) };
  });
  return { kind: 'read', grids };
}

/** Keeps a long id's digits, and spells out the 1.2345678E7 that some programs store. */
const numberText = (stored: string): string => (/^\d+$/.test(stored) ? stored : String(Number(stored)));

function cellText(value: unknown): string {
  if (value instanceof Date) return value.toJSON()?.slice(0, 10) ?? '';
  return typeof value === 'string' || typeof value === 'boolean' ? String(value) : '';
}

function withFormats(rows: string[][], formatted: readonly FormattedCell[]): string[][] {
  for (const { row, column, format, isText } of formatted) {
    const cells = rows[row - 1] ?? [];
    const text = cells[column - 1] ?? '';
    if (/^\d+$/.test(text)) cells[column - 1] = formatDigits(text, format, isText);
  }
  return rows;
}

function linked(rows: string[][], links: readonly Link[]): string[][] {
  for (const { row, column, target } of links) {
    const cells = rows[row - 1];
    // Excel keeps the link of a cell that was emptied.
    if (cells?.[column - 1]) cells[column - 1] = withLink(cells[column - 1]!, target);
  }
  return rows;
}

/** A section or a status that is merged across several people holds for each of them. An address never does. */
function filledDown(rows: string[][], merges: readonly Merge[]): string[][] {
  for (const { row, column, lastRow } of merges) {
    const text = rows[row - 1]?.[column - 1];
    if (!text || holdsAddress(text)) continue;
    for (const cells of rows.slice(row, lastRow)) if (cells.some(holdsAddress)) cells[column - 1] ||= text;
  }
  return rows;
}
