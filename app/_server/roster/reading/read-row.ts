/** Reads the people in one row, usually one, using the table's columns. */
import { bareAddress, holdsAddress, isAddress, maybeAddress } from './cells.ts';
import type { Columns } from './columns.ts';
import { joinName, sayName } from './names.ts';
import { readLine } from './read-line.ts';
import type { Entry } from './read-line.ts';

/**
 * Always returns at least one person. A row that does not fit the table is read as a typed line. `columns` is null if
 * the rows have no common columns.
 */
export function readRow(row: readonly string[], columns: Columns | null, separator: string): Entry[] {
  const all = row.filter((cell) => cell !== '').join(' ');
  return (
    named(columns === null ? [] : byColumns(row, columns, separator)) ??
    named(readLine(row.some(holdsAddress) ? row : [all], separator)) ?? [{ name: all, email: '' }]
  );
}

const named = (entries: Entry[]): Entry[] | null =>
  entries.some(({ name, email }) => name !== '' || email !== '') ? entries : null;

/** Finds nobody if the row's columns differ from the table's. */
function byColumns(row: readonly string[], columns: Columns, separator: string): Entry[] {
  const { email, headed, others, labelled } = columns;
  const address = row[email] ?? '';
  const one = { name: nameIn(row, columns), email: bareAddress(address) };
  const isAside = (at: number) => at !== email && (others.has(at) || (isAddress(address) && labelled.has(at)));
  const [held, ...more] = row.flatMap((cell, at) => (holdsAddress(cell) && !isAside(at) ? [at] : []));
  if (held === undefined) return headed || one.name !== '' || maybeAddress(address) ? [one] : [];
  if (more.length > 0) return [];
  if (isAddress(address)) return [one];
  return headed ? byCell(row, held, columns, separator) : [];
}

/** Reads a row that has "Ada Lovelace <ada@example.test>" in one cell, in a table with headings. */
function byCell(row: readonly string[], held: number, columns: Columns, separator: string): Entry[] {
  const cell = row[held]!;
  const [found, ...more] = readLine([cell], separator);
  const beside = nameIn(row.with(held, ''), columns);
  // One person has two addresses, so the instructor must choose.
  if (more.length > 0 && held === columns.email) return [{ name: beside, email: cell }];
  if (found === undefined || more.length > 0 || (found.name === '' && held !== columns.email)) return [];
  // Without quotation marks, "Lovelace, Ada <ada@example.test>" spans two cells.
  const halved = separator === ',' && beside !== '' && beside !== found.name && /^[^@]+ \S+@\S+$/.test(cell);
  return [{ name: halved ? sayName(`${beside}, ${found.name}`) : beside || found.name, email: found.email }];
}

function nameIn(cells: readonly string[], { name }: Columns): string {
  const at = (column: number | null) => (column === null ? '' : (cells[column] ?? ''));
  if ('whole' in name) return sayName(at(name.whole));
  return joinName(at(name.given), [at(name.particle), at(name.family)].filter((part) => part !== '').join(' '));
}
