/** Reads the people in one row, usually one, using the table's columns. */
import type { RosterRow } from '#contract/roster/row.ts';
import { bareAddress, holdsAddress, isAddress, maybeAddress, plainWords } from './cells.ts';
import type { Columns } from './columns.ts';
import { otherWords } from './heading-words.ts';
import { isEastern, isNamePart, sayName, withoutAddress } from './names.ts';
import { readLine } from './read-line.ts';

export type Entry = Omit<RosterRow, 'row'>;

/**
 * Always returns at least one person. A row that does not fit the table is read as a typed line. `columns` is null if
 * the rows have no common columns.
 */
export function readRow(row: readonly string[], columns: Columns | null, separator: string): Entry[] {
  const all = row.filter((cell) => cell !== '').join(' ');
  const fitted = typeof columns?.email === 'number' ? byColumns(row, columns, columns.email, separator) : null;
  if (fitted !== null) return [{ ...fitted, ...detailsIn(row, columns!) }];
  const typed = readLine(row.some(holdsAddress) ? row : [all], separator);
  return typed.some(({ name, email }) => name !== '' || email !== '') ? typed : [{ name: all, email: '' }];
}

/** Returns null if the row's columns differ from the table's. */
function byColumns(row: readonly string[], columns: Columns, email: number, separator: string): Entry | null {
  const { certain, others, name } = columns;
  const address = row[email] ?? '';
  const one = { name: nameIn(row, columns), email: bareAddress(address) };
  // A line typed below a table has its one cell in the first column, regardless of that column's heading.
  const isAside = (at: number) =>
    at !== email && row.length > 1 && (others.has(at) || (certain && isAddress(address) && name.includes(at)));
  const [held, ...more] = row.flatMap((cell, at) => (holdsAddress(cell) && !isAside(at) ? [at] : []));
  if (held === undefined) return (certain && row.length > 1) || one.name !== '' || maybeAddress(address) ? one : null;
  if (more.length > 0) return null;
  if (isAddress(address)) return one;
  return certain ? byCell(row, held, columns, separator) : null;
}

/** Reads a row that has "Ada Lovelace <ada@example.test>" in one cell, in a table with headings. */
function byCell(row: readonly string[], held: number, columns: Columns, separator: string): Entry | null {
  const cell = row[held]!;
  const [found, ...more] = readLine([cell], separator);
  const beside = nameIn(row.with(held, ''), columns);
  // The cell has two addresses, or says that this one is a parent's, so the instructor must decide.
  const isUnclear =
    more.length > 0 || (beside !== '' && plainWords(found?.name ?? '').some((word) => otherWords.has(word)));
  if (isUnclear && held === columns.email) return { name: beside, email: cell.replace(/[<>]/g, '') };
  if (found === undefined || more.length > 0 || (found.name === '' && held !== columns.email)) return null;
  // In a web page, one half of the name may be a link.
  if (columns.name.length > 1 && columns.name.includes(held) && cell.endsWith('>') && beside !== '')
    return { name: nameIn(row, columns), email: found.email };
  // Without quotation marks, "Lovelace, Ada <ada@example.test>" spans two cells.
  const halved = separator === ',' && beside !== '' && beside !== found.name && /^[^@]+ \S+@\S+$/.test(cell);
  return { name: halved ? sayName(`${beside}, ${found.name}`) : beside || found.name, email: found.email };
}

function nameIn(row: readonly string[], { name, headings }: Columns): string {
  const kindAt = (at: number | undefined) => headings[at ?? -1]?.kind;
  const given = row[headings.findIndex(({ kind, whose }) => kind === 'given' && whose !== 'other')] ?? '';
  const cells = name.map((at) => withoutAddress(row[at] || (kindAt(at) === 'preferred' ? given : '')));
  const parts = cells.filter((cell) => isNamePart(cell) && !isAddress(cell));
  if (name.length === 1) return sayName(parts[0] ?? '');
  // A preferred name may be a whole one.
  if (kindAt(name[0]) === 'preferred' && parts[0]?.endsWith(` ${parts.at(-1)}`)) return parts[0];
  const turned = parts.length === 2 && kindAt(name.at(-1)) === 'family' && isEastern(parts[1]!);
  return (turned ? parts.toReversed() : parts).join(' ');
}

const detailsIn = (
  row: readonly string[],
  { studentId, username, section }: Columns,
): Omit<Entry, 'name' | 'email'> => ({
  ...(studentId !== null && { studentId: identifier(row[studentId]) }),
  ...(username !== null && { username: identifier(row[username]) }),
  ...(section !== null && { section: detail(row[section]) }),
});

const detail = (cell = ''): string => (isNamePart(cell) ? cell : '');

/** Brightspace puts a `#` before an identifier, and Excel users an apostrophe, to keep its leading zeros. */
const identifier = (cell = ''): string => detail(withoutAddress(cell)).replace(/^[#']/, '');
