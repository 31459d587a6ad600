/** Finds the columns that hold people. The instructor's choice comes first, then the headings, then the contents. */
import { type Choice, columnsMax, type Taken } from '#contract/roster/row.ts';
import { findAddressColumn, isShared, type Table } from './address-column.ts';
import { filledIn, holdsAddress, isAddress, mostly, plain, wordSet } from './cells.ts';
import { type Heading, headingOf, type Kind, nameKinds } from './headings.ts';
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
  return {
    name,
    email,
    studentId: choice.studentId === undefined ? findId(table) : choice.studentId,
    section: choice.section === undefined ? findSection(table) : choice.section,
    headings,
    certain: headings.length > 0 || chosen,
    others: new Set(columns.filter((at) => at !== email && isOther(at))),
    rivals: address.kind === 'doubt' ? address.rivals : [],
  };
}

const repeats = (rows: Table['rows'], at: number, email: Taken['email']): boolean =>
  typeof email === 'number' && rows.some((row) => isAddress(row[at] ?? '') && row[at] === row[email]);

/** The columns with such a heading that hold anything. */
const headed = ({ rows, headings }: Table, kind: Kind, ...whose: Heading['whose'][]): number[] =>
  whose.flatMap((one) =>
    headings.flatMap((heading, at) =>
      heading.kind === kind && heading.whose === one && filledIn(rows, at).length > 0 ? at : [],
    ),
  );

function findId(table: Table): number | null {
  const { rows, titles, headings, columns } = table;
  const cells = (at: number) => filledIn(rows, at);
  const identifies = (at: number) => !cells(at).some(holdsAddress) && new Set(cells(at)).size > cells(at).length / 2;
  if (headings.length === 0) {
    const numbers = columns.filter(
      (at) => cells(at).length > 1 && cells(at).every((cell) => /^[A-Z]?\d{5,9}$/i.test(cell)),
    );
    return numbers.length === 1 && identifies(numbers[0]!) ? numbers[0]! : null;
  }
  // Under a bare "ID", Canvas has a key of its own and a form counts its answers.
  const isCanvas = titles.some((title) => plain(title) === 'sisloginid');
  const isCount = (at: number) =>
    cells(at).every((cell) => /^\d{1,4}$/.test(cell)) && cells(at).some((cell) => /^[1-9]\d?$/.test(cell));
  const any = isCanvas ? [] : headed(table, 'anyId', 'own', 'plain', 'unknown');
  const isCivil = (at: number) => /national|passport|tax|social/i.test(titles[at]!);
  const likely = any.filter((at) => !isCount(at) && !isCivil(at) && mostly(cells(at), (cell) => /\d/.test(cell)));
  // A spreadsheet may have rounded them all to the same number, which the preview then points out.
  const isRounded = (at: number) => cells(at).some((cell) => /\dE\+\d/i.test(cell));
  return (
    [...headed(table, 'id', 'own', 'plain', 'unknown'), ...likely].find((at) => identifies(at) || isRounded(at)) ?? null
  );
}

/** Banner's "Class" is a year of study. */
const years = wordSet('freshman sophomore junior senior graduate undergraduate fr so jr sr gr');

function findSection(table: Table): number | null {
  const isSection = (at: number) =>
    !mostly(filledIn(table.rows, at), (cell) => years.has(plain(cell)) || holdsAddress(cell));
  const found = [...headed(table, 'section', 'own', 'plain', 'unknown'), ...headed(table, 'group', 'own', 'plain')];
  return found.find(isSection) ?? null;
}
