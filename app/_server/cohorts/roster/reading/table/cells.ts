/** Cleans up cells and recognises addresses in them. */
import { withoutInvisibleMarks } from '#contract/text/invisible-marks.ts';

/**
 * Collapses white space, and strips the escapes that stop a spreadsheet from evaluating a cell: `="0012"` and a leading
 * apostrophe.
 */
export const tidy = (cell: string): string =>
  withoutInvisibleMarks(cell)
    .replaceAll(/\s+/g, ' ')
    .trim()
    .replace(/^="(.*)"$/, '$1')
    .replace(/^'(?=[=+\-@])/, '');

/**
 * Strips any of `marks` from the end of `text`. A regular expression would retry at every mark, which takes minutes on
 * a million pasted dots.
 */
export function trimEnd(text: string, marks: string): string {
  let end = text.length;
  while (end > 0 && marks.includes(text[end - 1]!)) end--;
  return text.slice(0, end);
}

/**
 * Strips what mail programs put around an address, and Brightspace's leading `#`. For a mistyped address, returns what
 * is there.
 */
export const bareAddress = (cell: string): string =>
  trimEnd(
    tidy(cell)
      .normalize('NFKC')
      .replace(/^[<([{"':#\s]*(mailto:)?/i, ''),
    '>)]}"\',;.: ',
  );

/** Whether the cell is exactly one address. The test is only strict enough to tell an address from a name. */
export const isAddress = (cell: string): boolean =>
  /[@＠]/.test(cell) && /^[^\s@:;,|<>()[\]"]+@[^\s@:;,|<>()[\]"]+$/.test(bareAddress(cell));

/**
 * Whether a text holds nothing of a person: an empty row, whatever separates its cells, a divider of dashes, or a row's
 * own number. A longer number may be the id of a student whose address is missing.
 */
export const isBlank = (text: string): boolean => !/[\p{L}@\ufffd]|\p{N}{5}/u.test(text);

/** Whether the cell contains an address anywhere. */
export const holdsAddress = (cell: string): boolean => /[^\s@]@[^\s@]/.test(cell);

/** Whether a word could be a mistyped address: `ada.example.test`, but not "J.R." or "B.Sc.". */
export function maybeAddress(word: string): boolean {
  const address = bareAddress(word);
  return !address.includes(' ') && /@|[a-z\d]{2}\.[a-z\d]{2}/.test(address);
}

/** The words of a cell, in lower case and without accents. Splits "StudentEmail2" too. */
export const plainWords = (cell: string): string[] =>
  cell
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/(\p{Ll})(?=\p{Lu})/gu, '$1 ')
    .toLowerCase()
    .replaceAll('ı', 'i')
    .replaceAll('đ', 'd')
    .match(/\p{L}+|\p{N}+/gu) ?? [];

/** Keeps only letters and digits, so that "E-Mail-Adresse" equals "e-mailadresse". */
export const plain = (cell: string): string => plainWords(cell).join('');

/** Turns a list that white space separates into plain words. */
export const wordSet = (list: string): ReadonlySet<string> => new Set(list.trim().split(/\s+/).map(plain));

/** The cells of one column that are not empty. */
export const filledIn = (rows: readonly (readonly string[])[], column: number): string[] =>
  rows.map((row) => row[column] ?? '').filter((cell) => cell !== '');

/** Whether more than half of `all` pass the test. */
export const mostly = <One>(all: readonly One[], is: (one: One) => boolean): boolean =>
  all.filter(is).length > all.length / 2;

/** A value that most rows share names a group, not a person. */
export const isVaried = (cells: readonly string[]): boolean => new Set(cells).size > cells.length / 2;
