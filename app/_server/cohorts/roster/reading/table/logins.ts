/** Tells logins from names where no heading does. */
import { bareAddress, isAddress, mostly, plain } from './cells.ts';

type Row = readonly string[];

/** Each cell is compared with its whole row, so the first rows must do. */
export const holdsLogins = (rows: readonly Row[], at: number): boolean =>
  mostly(rows.filter((row) => row[at]).slice(0, 30), (row) => isLogin(row, at));

/** Whether an address in the row has this cell before its `@`. */
export const isLocalPart = (row: Row, at: number): boolean =>
  row.some((cell) => isAddress(cell) && plain(bareAddress(cell).split('@')[0]!) === plain(row[at] ?? ''));

/** A login is one word beside a whole name. It is either made from that name, or lacks the name's capitals. */
function isLogin(row: Row, at: number): boolean {
  const cell = row[at]!;
  if (!/^#?[a-z][\w.\\-]*$/i.test(cell)) return false;
  const login = plain(cell);
  const words = row.flatMap((other, column) =>
    column === at || /[\d@]/.test(other) ? [] : (other.match(/[\p{L}\p{M}]{2,}/gu) ?? []),
  );
  if (words.length < 2) return false;
  const isMade = words.map(plain).some((word) => word.length > 2 && word !== login && login.includes(word));
  // Adams contains Ada, and is still a name.
  if (/^[A-Z][A-Za-z]+$/.test(cell)) return isMade && isLocalPart(row, at);
  if (isMade) return true;
  const capitalised = words.filter((word) => /^[\p{Lu}\p{Lo}]/u.test(word));
  if (cell !== cell.toLowerCase() || capitalised.length < 2) return false;
  // In "ada, ada@example.test, Computer Science", the capitals are too far away to be her name's.
  const isBesideName = [row[at - 1], row[at + 1]].some((other = '') =>
    capitalised.some((word) => other.startsWith(word)),
  );
  return isBesideName && (isLocalPart(row, at) || capitalised.some((word) => plain(word)[0] === login[0]));
}
