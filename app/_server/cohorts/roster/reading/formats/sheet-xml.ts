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

const entities: Readonly<Record<string, string>> = { quot: '"', apos: "'", lt: '<', gt: '>', amp: '&' };

const unescaped = (text: string): string =>
  text.replaceAll(
    /&(?:(quot|apos|lt|gt|amp)|#(\d+|x[\da-fA-F]+));/g,
    (_, name: string, code: string) => entities[name] ?? String.fromCodePoint(Number(`0${code}`)),
  );

/** Excel allows no longer format. */
const formatLengthMax = 255;

/** Each cell style's number format. It is empty for a built-in one, none of which adds anything to an ID. */
export function numberFormats(styles: string): string[] {
  // Conditional styles, further down, may use the same ids.
  const [above = '', cellStyles = ''] = styles.split(/<\/?(?:\w+:)?cellXfs\b/);
  const formats = new Map(
    elements(above, 'numFmt').map((one) => [
      attribute(one, 'numFmtId'),
      unescaped(attribute(one, 'formatCode') ?? '').slice(0, formatLengthMax),
    ]),
  );
  return elements(cellStyles, 'xf').map((one) => formats.get(attribute(one, 'numFmtId')) ?? '');
}

/** Counts from 1. */
type Position = { row: number; column: number };

export type FormattedCell = Position & { format: string; isText: boolean };
export type Link = Position & { target: string };
export type Merge = Position & { lastRow: number };

export interface PreparedSheet {
  xml: string;
  /** How many cells the library will create. */
  span: number;
  links: Link[];
  merges: Merge[];
  formatted: FormattedCell[];
}

function positionOf(reference = ''): Position | null {
  const [, letters, digits] = /^([A-Z]+)(\d+)/.exec(reference) ?? [];
  if (letters === undefined) return null;
  return { row: Number(digits), column: [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) };
}

const lettersOf = (column: number): string =>
  column === 0 ? '' : lettersOf(Math.floor((column - 1) / 26)) + String.fromCharCode(65 + ((column - 1) % 26));

const rowOrCell = /<(?:\w+:)?row(\s[^<>]*)?>|<(?:\w+:)?c(\s[^<>]*?)?(?:\/>|>([^]*?)<\/(?:\w+:)?c>)/g;

/** Keeps only the cells that hold something, within the columns that a roster may have. */
export function prepareSheet(xml: string, relations: string, formats: readonly string[]): PreparedSheet {
  const targets = new Map(
    elements(relations, 'Relationship').map((one) => [attribute(one, 'Id'), attribute(one, 'Target')]),
  );
  const links = elements(xml, 'hyperlink').flatMap((one) => {
    const position = positionOf(attribute(one, 'ref'));
    const target = targets.get(attribute(one, 'id'));
    return position && target ? { ...position, target } : [];
  });
  const merges = elements(xml, 'mergeCell').flatMap((one) => {
    const [first, last] = (attribute(one, 'ref') ?? '').split(':').map(positionOf);
    return first && last ? { ...first, lastRow: last.row } : [];
  });
  const formatted: FormattedCell[] = [];
  const rows = new Map<number, string>();
  let row = 0;
  let column = 0;
  let height = 0;
  let width = 0;
  for (const [tag, rowAttributes = '', attributes = '', inner = ''] of xml.matchAll(rowOrCell)) {
    if (/^<(\w+:)?row/.test(tag)) {
      row = Number(attribute(rowAttributes, 'r') ?? row + 1);
      column = 0;
      continue;
    }
    ({ row, column } = positionOf(attribute(attributes, 'r')) ?? { row, column: column + 1 });
    if (inner === '' || column > columnsMax) continue;
    const [, target] = /HYPERLINK\((?:"|&quot;)(mailto:[^"&]+)/i.exec(inner) ?? [];
    if (target !== undefined) links.push({ row, column, target });
    const type = readableType(attribute(attributes, 't') ?? 'n', inner);
    if (type === null) continue;
    const style = attribute(attributes, 's') ?? '0';
    const format = formats[Number(style)];
    if (format) formatted.push({ row, column, format, isText: type !== 'n' });
    const styled = format !== undefined ? ` s="${style}"` : '';
    rows.set(row, `${rows.get(row) ?? ''}<c r="${lettersOf(column)}${row}" t="${type}"${styled}>${inner}</c>`);
    height = Math.max(height, row);
    width = Math.max(width, column);
  }
  const data = [...rows].map(([number, cells]) => `<row r="${number}">${cells}</row>`).join('');
  return {
    xml: `<worksheet><sheetData>${data}</sheetData></worksheet>`,
    span: height * width,
    links,
    merges,
    formatted,
  };
}

/**
 * The library refuses the whole file if one value does not fit its type, such as a date that is only a time of day. Such
 * a cell becomes text. Returns null for a cell without a value, such as a formula that was never calculated.
 */
function readableType(type: string, inner: string): string | null {
  if (/<(?:\w+:)?t[\s>]/.test(inner)) return 'inlineStr';
  const [, value] = /<(?:\w+:)?v(?:\s[^<>/]*)?>(<!\[CDATA\[|[^<]+)/.exec(inner) ?? [];
  if (value === undefined) return null;
  const fits =
    type === 's' ||
    type === 'e' ||
    (type === 'n' && !Number.isNaN(Number(value))) ||
    (type === 'd' && !Number.isNaN(Date.parse(value))) ||
    (type === 'b' && /^[01]$/.test(value));
  return fits ? type : 'str';
}
