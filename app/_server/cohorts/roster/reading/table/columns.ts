/** Finds the columns that hold people. The instructor's choice comes first, then the headings, then the contents. */
import { type Choice, columnsMax, type Taken } from '#contract/roster/row.ts';
import { findAddressColumn, headed, isShared, type Table } from './address-column.ts';
import { filledIn, holdsAddress, isAddress, mostly, plain, wordSet } from './cells.ts';
import { type Heading, headingOf, nameKinds } from './headings.ts';
import { findId, findUsername } from './key-columns.ts';
import { findNameColumns } from './name-columns.ts';

export interface Columns extends Taken {
  /** Empty unless the table has headings that fit its rows. */
  headings: readonly Heading[];
  /** Whether headings or the instructor identified the columns, so that a row cannot overrule them. */
  certain: boolean;
  /** Columns whose addresses are not the person's, such as a tutor's. */
  others: ReadonlySet<number>;
  /** The columns that could be the address, if no heading decides. */
  rivals: number[];
}

/** `rows` are those under the headings, `titles`. Returns null if nothing identifies the columns. */
export function findColumns(rows: readonly string[][], titles: readonly string[], choice: Choice): Columns | null {
  const width = Math.min(
    columnsMax,
    rows.reduce((most, row) => Math.max(most, row.length), titles.length),
  );
  const columns = Array.from({ length: width }, (_, at) => at);
  const given = titles.slice(0, width).map(headingOf);
  const address = findAddressColumn({ rows, titles, headings: given, columns });
  if (address.kind === 'none') return null;
  const found = address.kind === 'found' ? address.at : null;
  const email = choice.email ?? found;
  // The lines below "Name, E-mail" may each begin with the address.
  const misleading =
    found !== null &&
    nameKinds.has(given[found]?.kind ?? null) &&
    given.some(({ kind, whose }) => kind === 'email' && whose !== 'other');
  const headings = misleading ? [] : given;
  const addressed = rows.filter((row) => row.length > 1 && row.some(holdsAddress));
  const table = { rows: addressed.length > 0 ? addressed : rows, titles, headings, columns };

  const nameIn = (some: Table['rows']) =>
    findNameColumns({ ...table, rows: some }, typeof email === 'number' ? email : null);
  const guess = nameIn(table.rows);
  // Everyone who has a name may lack an address.
  const name = choice.name ?? (guess.length === 0 && headings.length > 0 ? nameIn(rows) : guess);
  const chosen = choice.email !== undefined || choice.name !== undefined;
  const isNamed = (at: number) => nameKinds.has(headings[at]!.kind) && headings[at]!.whose !== 'other';
  const isOther = (at: number) =>
    headings.length > 0
      ? at < titles.length && !(name.includes(at) || (name.length === 0 && isNamed(at)))
      : choice.email !== undefined || isShared(rows, at) || repeats(rows, at, email);
  const studentId = choice.studentId === undefined ? findId(table) : choice.studentId;
  return {
    name,
    email,
    studentId,
    username: choice.username === undefined ? findUsername(table, { name, studentId }) : choice.username,
    section: choice.section === undefined ? findSection(table) : choice.section,
    headings,
    certain: headings.length > 0 || chosen,
    others: new Set(columns.filter((at) => at !== email && isOther(at))),
    rivals: address.kind === 'doubt' ? address.rivals : [],
  };
}

const repeats = (rows: Table['rows'], at: number, email: Taken['email']): boolean =>
  typeof email === 'number' && rows.some((row) => isAddress(row[at] ?? '') && row[at] === row[email]);

/** Banner's "Class" is a year of study. */
const years = wordSet('freshman sophomore junior senior graduate undergraduate fr so jr sr gr');

function findSection(table: Table): number | null {
  const isSection = (at: number) =>
    !mostly(filledIn(table.rows, at), (cell) => years.has(plain(cell)) || holdsAddress(cell));
  const found = [...headed(table, 'section', 'own', 'plain', 'unknown'), ...headed(table, 'group', 'own', 'plain')];
  return found.find(isSection) ?? null;
}
