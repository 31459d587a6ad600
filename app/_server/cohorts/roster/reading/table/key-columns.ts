/** Finds the student IDs and usernames. The gradebook gives them back to a platform, so none beats a wrong one. */
import type { Taken } from '#contract/roster/row.ts';
import { headed, type Table } from './address-column.ts';
import { filledIn, holdsAddress, isVaried, mostly, plain, plainWords, wordSet } from './cells.ts';
import { holdsLogins, isLocalPart } from './logins.ts';
import { isNamePart } from './names.ts';

const platforms = wordSet('lms canvas moodle brightspace d2l blackboard ilias sakai');
const otherSystems = platforms.union(
  wordSet('github gitlab google entra azure okta slack discord zoom object directory database internal record row'),
);

/** "GitHub" and "D2L" split into several words. */
const mentions = (title: string, words: ReadonlySet<string>): boolean =>
  [...plainWords(title), ...title.toLowerCase().split(/[\W_]+/)].some((word) => words.has(word));

/** The keys that systems make for their own use. */
const ownKeys = [
  // A UUID, a hash or a directory's long number.
  /[\da-f]{8}(-[\da-f]{4}){3}|[\da-z]{20}/i,
  // Blackboard's "_4711_1", a Windows SID, a URN or "provider|4711".
  /^_|^S-1-|[|:=]/,
  // A table's name before its row's number.
  /^(user|participant|member|account|person)[_-]\d+$/i,
  // Moodle's "Participant 4711", which has no space in some languages.
  /^(\p{L}\p{Ll}{3,} #?|\p{Lu}\p{Ll}{5}\D*|\p{Lo}{3}\D*)\d+$/u,
];

const isOwnKey = (cell: string): boolean => ownKeys.some((pattern) => pattern.test(cell));

export function findId(table: Table): number | null {
  const { rows, titles, headings, columns } = table;
  const cells = (at: number) => filledIn(rows, at);
  const identifies = (at: number) => !cells(at).some(holdsAddress) && isVaried(cells(at));
  if (headings.length === 0) {
    const numbers = columns.filter(
      (at) => cells(at).length > 1 && cells(at).every((cell) => /^[A-Z]?\d{5,9}$/i.test(cell)),
    );
    return numbers.length === 1 && identifies(numbers[0]!) ? numbers[0]! : null;
  }
  // A registrar's ID may have any shape, but directories also have a "UID" or a "SID".
  const named = headed(table, 'id', 'own', 'plain', 'unknown').filter(
    (at) => !/^[usp]id$/.test(plain(titles[at]!)) || !mostly(cells(at), isOwnKey),
  );
  const likely = headed(table, 'anyId', 'own', 'plain', 'unknown').filter((at) => mayBeStudentId(table, at));
  // A spreadsheet may have rounded them all to the same number, which the preview then points out.
  const isRounded = (at: number) => cells(at).some((cell) => /\dE\+\d/i.test(cell));
  return [...named, ...likely].find((at) => identifies(at) || isRounded(at)) ?? null;
}

/** Judges a column whose heading says only that it holds some ID. */
function mayBeStudentId({ rows, titles }: Table, at: number): boolean {
  const title = titles[at]!;
  if (/national|passport|tax|social/i.test(title) || mentions(title, otherSystems)) return false;
  // A platform has its own heading for the registrar's ID, even if that column is empty.
  const isPlatform = titles.some((one) => /^(sis(login|user)?id|idnumber|orgdefinedid)$/.test(plain(one)));
  if (isPlatform && /^(user)?id$/.test(plain(title))) return false;
  const cells = filledIn(rows, at);
  // A form counts its answers.
  const isCount = cells.every((cell) => /^\d{1,4}$/.test(cell)) && cells.some((cell) => /^[1-9]\d?$/.test(cell));
  return !isCount && mostly(cells, (cell) => /\d/.test(cell) && !isOwnKey(cell));
}

const isDate = (cell: string): boolean => /^(\d{4}([-./]\d\d?){2}|(\d\d?[-./]){2}(\d\d){1,2})(?!\d)/.test(cell);

/** The column may also be that of the addresses: a later list can change an address, while the login stays. */
export function findUsername(table: Table, { name, studentId }: Pick<Taken, 'name' | 'studentId'>): number | null {
  const { rows, titles, headings, columns } = table;
  const identifies = (at: number) => {
    const cells = filledIn(rows, at).filter(isNamePart);
    // "User name" may head people's names, and "Login" the date of their last visit.
    return !name.includes(at) && isVaried(cells) && mostly(cells, (cell) => !/\s/.test(cell) && !isDate(cell));
  };
  const isLogin = (at: number) => at !== studentId && holdsLogins(rows, at);
  if (headings.length === 0) {
    // Behind the name, a word that resembles it may be a first password.
    const isSafe = (at: number) => at < (name[0] ?? 0) || mostly(rows, (row) => isLocalPart(row, at));
    return columns.find((at) => isLogin(at) && isSafe(at) && identifies(at)) ?? null;
  }
  const logins = headed(table, 'login', 'own', 'plain');
  const bestFirst = [
    ...headed(table, 'login', 'unknown', 'other').filter((at) => mentions(titles[at]!, platforms)),
    ...logins.filter((at) => /username|loginid/.test(plain(titles[at]!))),
    ...logins.filter((at) => !/account/i.test(titles[at]!) || isLogin(at)),
    ...headed(table, 'anyId', 'own', 'plain').filter(isLogin),
  ];
  return bestFirst.find(identifies) ?? null;
}
