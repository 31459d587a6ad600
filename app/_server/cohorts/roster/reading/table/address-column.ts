/** Chooses the column of the learners' own addresses. It never guesses between two: a wrong address looks right. */
import { bareAddress, filledIn, holdsAddress, isAddress, isBlank } from './cells.ts';
import { type Heading, type Kind, nameKinds } from './headings.ts';

export interface Table {
  /** The rows under the headings. */
  rows: readonly string[][];
  /** One per column, and empty for a table without headings. */
  titles: readonly string[];
  headings: readonly Heading[];
  /** Every column's index. */
  columns: readonly number[];
}

/** The columns with such a heading that hold anything. */
export const headed = ({ rows, headings }: Table, kind: Kind, ...whose: Heading['whose'][]): number[] =>
  whose.flatMap((one) =>
    headings.flatMap((heading, at) =>
      heading.kind === kind && heading.whose === one && filledIn(rows, at).length > 0 ? at : [],
    ),
  );

export type AddressColumn =
  | { kind: 'found'; at: number }
  | { kind: 'doubt'; rivals: number[] }
  /** The rows are typed lines, or lists of addresses. */
  | { kind: 'none' };

export const findAddressColumn = (table: Table): AddressColumn =>
  (table.titles.length > 0 ? byHeadings(table) : null) ?? byCells(table);

/** Null if the addresses are not where the headings say. */
function byHeadings({ rows: all, titles, headings, columns }: Table): AddressColumn | null {
  // A typed line below a table says nothing about its columns.
  const rows = all.filter((row) => row.length > 1);
  const titled = columns.filter((at) => at < titles.length);
  const held = titled.filter((at) => filledIn(rows, at).some(holdsAddress));
  const promised = titled.find((at) => headings[at]!.kind === 'email' && trust(headings[at]!) >= 3);
  const apart = held.filter((at) => !nameKinds.has(headings[at]!.kind));
  if (held.length === 0)
    return promised === undefined || all.some((row) => row.some(isAddress) && row.length > 1)
      ? null
      : { kind: 'found', at: promised };
  if (apart.length === 0 && promised !== undefined) return null;

  // A name may link to its owner's address.
  const ranked = (promised !== undefined || apart.some((at) => trust(headings[at]!) > 0) ? apart : held).toSorted(
    (one, other) => trust(headings[other]!) - trust(headings[one]!) || count(rows, other) - count(rows, one),
  );
  const [best, ...rest] = ranked as [number, ...number[]];
  const level = trust(headings[best]!);
  const rivals = rest.filter((at) => headings[at]!.whose !== 'other' && !agree(rows, best, at));
  // In "Login, Parent name, Email", the email may be the parent's.
  const before = headings[best - 1];
  const followsOther = level === 3 && before?.whose === 'other' && !held.includes(best - 1);
  const isOpen = (at: number) => {
    if (isShared(rows, at)) return false;
    if (isShared(rows, best) || followsOther) return true;
    // An address book numbers its addresses, and most people have only the first.
    if (/1/.test(titles[best]!) && /[2-9]/.test(titles[at]!) && count(rows, at) < count(rows, best)) return false;
    const { kind, whose } = headings[at]!;
    return level < 3 || trust(headings[at]!) === level || (level === 3 && kind === 'email' && whose === 'unknown');
  };
  // The column that should hold the addresses is empty, and nothing says whose these are.
  const isStandIn = promised !== undefined && level === 1 && headings[best]!.whose !== 'spare';
  // A school's list may have only the parents' addresses. Elsewhere, an adviser's name precedes the student's.
  const followsParent = followsOther && before.kind !== 'email' && /parent|guardian/i.test(titles[best - 1]!);
  const open = rivals.filter(isOpen);
  if (level > 0 && open.length === 0 && !isStandIn && !followsParent) return { kind: 'found', at: best };
  return { kind: 'doubt', rivals: (level === 0 ? ranked : [best, ...open]).toSorted((one, other) => one - other) };
}

/** From 3 upwards, a heading decides against those below it. */
function trust({ kind, whose }: Heading): number {
  if (whose === 'other') return 0;
  if (kind === 'email' && whose === 'own') return 4;
  if (kind === 'email' && whose === 'plain') return 3;
  return kind === 'login' ? 2 : 1;
}

function byCells({ rows, columns }: Table): AddressColumn {
  const counts = columns.map((at) => new Set(filledIn(rows, at).filter(isAddress).map(lowered)).size);
  const best = counts.indexOf(Math.max(...counts));
  if (!(counts[best]! > 0)) return { kind: 'none' };
  const beside = (at: number) => rows.some((row) => isAddress(row[at] ?? '') && isAddress(row[best] ?? ''));
  const rivals = columns.filter((at) => counts[at]! > 0 && beside(at) && !agree(rows, best, at) && !isShared(rows, at));
  if (rivals.length === 0) return { kind: 'found', at: best };
  // A mail program's list takes one line, or lines of different lengths.
  const isBare = rows.every((row) => row.every((cell) => isBlank(cell) || cell.includes('@')));
  const lengths = new Set(rows.map((row) => row.filter(holdsAddress).length));
  const isList = rows.some((row) => row.some((cell) => holdsAddress(cell) && !isAddress(cell)));
  if (rows.length === 1 || isList || (isBare && lengths.size > 1 && new Set(rows.map(({ length }) => length)).size > 1))
    return { kind: 'none' };
  return { kind: 'doubt', rivals: [best, ...rivals].toSorted((one, other) => one - other) };
}

const lowered = (cell: string): string => bareAddress(cell).toLowerCase();
const count = (rows: Table['rows'], at: number): number => filledIn(rows, at).filter(holdsAddress).length;

/** Outlook's display name is "Ada Lovelace (ada@example.test)". */
const lastAddress = (cell: string): string => lowered(cell.split(' ').at(-1)!);

/** Whether column `other` only repeats addresses of column `one`. */
const agree = (rows: Table['rows'], one: number, other: number): boolean =>
  rows.every((row) => !holdsAddress(row[other] ?? '') || lastAddress(row[other]!) === lastAddress(row[one] ?? ''));

/** One address that appears next to several people's is their tutor's or their group's. */
export function isShared(rows: Table['rows'], at: number): boolean {
  const addresses = filledIn(rows, at).filter(holdsAddress).map(lowered);
  return addresses.length > 1 && new Set(addresses).size <= addresses.length / 2;
}
