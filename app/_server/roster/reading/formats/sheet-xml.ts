/**
 * Looks over a worksheet's XML before read-excel-file parses it. That library fills every gap with empty cells, needs
 * each cell's position, and reports no number formats, links or merged cells.
 */
import { columnsMax } from '#contract/roster/row.ts';

/** The attributes of each element with this name. Some programs give all names a prefix. */
export const elements = (xml: string, name: string): string[] =>
  [...xml.matchAll(new RegExp(`<(?:\\w+:)?${name}(\\s[^<>]*)?>`, 'g'))].map(([, attributes = '']) => attributes);

export const attribute = (attributes: string, name: string): string | undefined =>
  new RegExp(`\\s(?:\\w+:)?${name}=(["'])(.*?)\\1`).exec(attributes)?.[2];

/** Whether the first element is closed. */
export function isWhole(xml: string): boolean {
  const [tag, name] = /<([\w:]+)(?:\s[^<>]*)?\/?>/.exec(xml) ?? [];
  return tag !== undefined && (tag.endsWith('/>') || xml.includes(`</${name}>`));
}

/** How many digits each cell style pads a number to. A format of 0000000 is how a workbook keeps an id's zeros. */
export function paddings(styles: string): number[] {
  const formats = new Map(
    elements(styles, 'numFmt').map((one) => [attribute(one, 'numFmtId'), attribute(one, 'formatCode')]),
  );
  const [, cellStyles = ''] = styles.split(/<\/?(?:\w+:)?cellXfs\b/);
  return elements(cellStyles, 'xf').map(
    (one) => /^0+$/.exec(formats.get(attribute(one, 'numFmtId')) ?? '')?.[0].length ?? 0,
  );
}

export interface Link {
  row: number;
  column: number;
  target: string;
}

export interface Merge {
  row: number;
  column: number;
  lastRow: number;
}

export interface PreparedSheet {
  xml: string;
  /** How many cells the library will create. */
  span: number;
  links: Link[];
  merges: Merge[];
}

/** Counts from 1. */
function positionOf(reference = ''): { row: number; column: number } | null {
  const [, letters, digits] = /^([A-Z]+)(\d+)/.exec(reference) ?? [];
  if (letters === undefined) return null;
  return { row: Number(digits), column: [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) };
}

const lettersOf = (column: number): string =>
  column === 0 ? '' : lettersOf(Math.floor((column - 1) / 26)) + String.fromCharCode(65 + ((column - 1) % 26));

const rowOrCell = /<(?:\w+:)?row(\s[^<>]*)?>|<(?:\w+:)?c(\s[^<>]*?)?(?:\/>|>([^]*?)<\/(?:\w+:)?c>)/g;

/** Keeps only the cells that hold something, within the columns that a roster may have. */
export function prepareSheet(xml: string, relations: string, digits: readonly number[]): PreparedSheet {
  const targets = new Map(
    elements(relations, 'Relationship').map((one) => [attribute(one, 'Id'), attribute(one, 'Target')]),
  );
  const links = elements(xml, 'hyperlink').flatMap((one) => {
    const [position, target] = [positionOf(attribute(one, 'ref')), targets.get(attribute(one, 'id'))];
    return position && target ? { ...position, target } : [];
  });
  const merges = elements(xml, 'mergeCell').flatMap((one) => {
    const [first, last] = (attribute(one, 'ref') ?? '').split(':').map(positionOf);
    return first && last ? { ...first, lastRow: last.row } : [];
  });
  const rows = new Map<number, string>();
  let [row, column, height, width] = [0, 0, 0, 0];
  for (const [tag, rowAttributes = '', attributes = '', inner = ''] of xml.matchAll(rowOrCell)) {
    if (/^<(\w+:)?row/.test(tag)) {
      [row, column] = [Number(attribute(rowAttributes, 'r') ?? row + 1), 0];
      continue;
    }
    ({ row, column } = positionOf(attribute(attributes, 'r')) ?? { row, column: column + 1 });
    if (inner === '' || column > columnsMax) continue;
    const [, target] = /HYPERLINK\((?:"|&quot;)(mailto:[^"&]+)/i.exec(inner) ?? [];
    if (target !== undefined) links.push({ row, column, target });
    const [type = 'n', style = '0'] = [attribute(attributes, 't'), attribute(attributes, 's')];
    const padding = type === 'n' ? (digits[Number(style)] ?? 0) : 0;
    const value = inner.replace(/(?<=<(?:\w+:)?v>)\d+(?=(?:\.0)?<)/, (number) =>
      number.padStart(Math.min(padding, 30), '0'),
    );
    const styled = Number(style) < digits.length ? ` s="${style}"` : '';
    rows.set(row, `${rows.get(row) ?? ''}<c r="${lettersOf(column)}${row}" t="${type}"${styled}>${value}</c>`);
    [height, width] = [Math.max(height, row), Math.max(width, column)];
  }
  const data = [...rows].map(([number, cells]) => `<row r="${number}">${cells}</row>`).join('');
  return { xml: `<worksheet><sheetData>${data}</sheetData></worksheet>`, span: height * width, links, merges };
}
