/** Chooses the columns that form a name, in spoken order: by their headings, or else by their contents. */
import type { Table } from './address-column.ts';
import { bareAddress, filledIn, holdsAddress, isVaried, mostly, plain, plainWords, wordSet } from './cells.ts';
import type { Heading, Kind } from './headings.ts';
import { holdsLogins } from './logins.ts';
import { isEastern, isTitle, withoutAddress } from './names.ts';

/** `table` holds only rows with an address, if there are any. `email` is null while it is in doubt. */
export const findNameColumns = (table: Table, email: number | null): number[] =>
  byHeadings(table, email) ?? byCells(table, email);

/** What a form writes if it did not ask who answered. */
const nobody = wordSet('anonymous anonym anonyme anonimo anoniem unknown');

const isName = (cell: string): boolean =>
  /\p{L}/u.test(withoutAddress(cell)) && !holdsAddress(withoutAddress(cell)) && !nobody.has(plain(cell));

const trust: Readonly<Record<Heading['whose'], number>> = { own: 3, plain: 2, unknown: 1, spare: 0, other: 0 };

const localPart = (row: readonly string[], email: number | null): string =>
  plain(bareAddress(row[email ?? -1] ?? '').split('@')[0]!);

/** Whether most addresses contain a word of column `at`. */
const isSpelt = (rows: Table['rows'], at: number, email: number | null): boolean =>
  mostly(rows, (row) =>
    plainWords(row[at] ?? '').some((word) => word.length > 2 && localPart(row, email).includes(word)),
  );

function byHeadings({ rows, headings }: Table, email: number | null): number[] | null {
  const named = (at: number) => filledIn(rows, at).filter((cell) => isName(cell) && !/\d{3}/.test(cell));
  /** The best column of these kinds. One that most rows fill beats one with a better heading. */
  const find = (...kinds: Kind[]): number | undefined => {
    const weight = (at: number) => (named(at).length > rows.length / 2 ? 10 : 0) + trust[headings[at]!.whose];
    // Under "Project name", everyone may have the same.
    const isSound = (at: number) => headings[at]!.whose !== 'unknown' || kinds[0] !== 'name' || isVaried(named(at));
    return headings
      .flatMap(({ kind, whose }, at) => (kinds.includes(kind!) && trust[whose] > 0 && named(at).length > 0 ? at : []))
      .filter(isSound)
      .toSorted((one, other) => weight(other) - weight(one) || named(other).length - named(one).length)[0];
  };
  const given = find('given');
  const family = find('family');
  const preferred = find('preferred');
  const half = find('name');
  const whole = find('name', 'full');
  const contains = (outer: number, inner: number) =>
    mostly(
      rows.filter((row) => row[inner]),
      (row) => plainWords(row[inner]!).every((word) => plainWords(row[outer] ?? '').includes(word)),
    );
  const join = (first: number, last: number): number[] => {
    if (mostly(named(last), isEastern)) return [last, first];
    const particle = find('particle');
    const between = particle === undefined || named(particle).some(isTitle) ? undefined : particle;
    return [first, between, last, find('secondFamily') ?? find('suffix')].filter((at) => at !== undefined);
  };

  // "Contact first name" and "Which first name do you use?" add nothing to a column of complete names.
  if (whole !== undefined && given !== undefined && headings[whole]!.whose !== 'unknown') {
    const isDoubtful = headings[given]!.whose === 'unknown' && named(whole).every((cell) => cell.includes(' '));
    const isTurned = family === undefined && mostly(named(whole), (cell) => cell.includes(','));
    if (isTurned || (isDoubtful && (family === undefined || !contains(whole, family)))) return [whole];
  }
  const standIn = find('otherName');
  const fuller = (at: number) => (standIn !== undefined && named(standIn).length > named(at).length ? standIn : at);
  if (given !== undefined && family !== undefined) return join(given, fuller(family));
  const part = given ?? family;
  if (part === undefined) return whole !== undefined ? [whole] : preferred !== undefined ? [preferred] : null;
  if (whole !== undefined && (half === undefined || contains(whole, part))) return [whole];
  // Under a heading that we cannot read, the addresses may still spell the other half.
  const isHalf = (at: number) =>
    headings[at]?.kind === null &&
    headings[at].whose !== 'other' &&
    mostly(rows, (row) => isName(row[at] ?? '') && !/\d/.test(row[at]!) && plain(row[at]!) !== localPart(row, email)) &&
    isSpelt(rows, at, email) &&
    !contains(at, part);
  const other =
    half !== undefined && headings[half]!.whose !== 'unknown'
      ? half
      : (standIn ?? (family === undefined ? undefined : preferred) ?? [part + 1, part - 1].find(isHalf));
  if (other === undefined) return [part];
  return family === undefined ? join(part, other) : join(other, part);
}

/**
 * A name column has letters, no digits, and mostly distinct values. An adjacent second column of single words is the
 * other half of the name. Addresses often spell their owners' names, which shows both the column and the order.
 */
function byCells({ rows, titles, headings, columns }: Table, email: number | null): number[] {
  const isFree = (at: number) =>
    at !== email && (headings[at]?.kind ?? null) === null && headings[at]?.whose !== 'other' && !holdsLogins(rows, at);
  const names = columns.map((at) =>
    isFree(at) ? filledIn(rows, at).filter((cell) => isName(cell) && !/\d/.test(withoutAddress(cell))) : [],
  );
  const counts = names.map((cells) => new Set(cells).size);
  const most = Math.max(0, ...counts);
  const enough = (at: number) => (counts[at] ?? 0) > most * 0.6 && isVaried(names[at]!);
  const spells = (at: number) => isSpelt(rows, at, email);
  const single = (at: number) => mostly(names[at]!, (cell) => !/[\s,]/.test(cell));

  const spelt = columns.find((at) => enough(at) && spells(at));
  // Under headings that we can read, a column of answers is not a name without some sign.
  const understood = headings.some(({ kind }) => kind === 'email');
  const isPlausible = (at: number) => !understood || (!titles[at]?.includes('?') && (!single(at) || enough(at + 1)));
  const found = spelt ?? columns.find((at) => enough(at) && isPlausible(at));
  if (found === undefined) return [];
  const begins = (at: number) =>
    mostly(rows, (row) => localPart(row, email).startsWith(plain(row[at] ?? '')[0] ?? '@'));
  const isGiven = (at: number, family: number) => enough(at) && begins(at) && spells(family) && !begins(family);
  if (!mostly(names[found]!, (cell) => cell.includes(','))) {
    const given = [found - 1, found + 1].find((at) => isGiven(at, found) && (single(at) || single(found)));
    if (given !== undefined) return [given, found];
  }
  if (!single(found)) return [found];
  if (enough(found + 1)) return [found, found + 1];
  return enough(found - 1) && single(found - 1) && !titles[found - 1]?.includes('?') ? [found - 1, found] : [found];
}
