/** Says what a column's heading means: what the column holds, and whose that is. */
import { holdsAddress, plainWords, wordSet } from './cells.ts';
import { alsoValues, fillerWords, issuedWords, kindWords, otherWords, ownWords, spareWords } from './heading-words.ts';

export type Kind = keyof typeof kindWords;

export interface Heading {
  /** Null for any other kind of column. */
  kind: Kind | null;
  /**
   * `own` is "Student email", `plain` "Email", `spare` "Personal email" and `other` "Parent email". `unknown` has a
   * word that could mean any of these.
   */
  whose: 'own' | 'plain' | 'spare' | 'other' | 'unknown';
}

const kinds = new Map(
  Object.entries(kindWords).flatMap(([kind, list]) => [...wordSet(list)].map((word) => [word, kind as Kind] as const)),
);

const qualifiers = [ownWords, issuedWords, spareWords, otherWords];
const unspacedMail =
  /メールアドレス|メール|电子邮件地址|电子邮件|电子邮箱|邮箱|電子郵件(信箱)?|電子メール|이메일( ?주소)?/g;

/** Splits "Elternmail" and "STUDENTLASTNAME", but not Ismail, who is a person. */
const wordsOf = (cell: string): string[] =>
  plainWords(cell.replaceAll(unspacedMail, ' email ').replace(/(student|employee) ?#/i, '$1 number')).flatMap(
    (word) => {
      const [, owner = '', name] =
        /^(.+?)(?:e?mail(?:address|adresse|adres)?|((?:first|last|sur)?name))$/.exec(word) ?? [];
      return !kinds.has(word) && qualifiers.some((words) => words.has(owner)) ? [owner, name ?? 'email'] : word;
    },
  );

/** A known phrase within a heading, and the words around it. */
interface Phrase extends Heading {
  text: string;
}

function phrasesIn(words: readonly string[]): Phrase[] {
  // "Last name / Surname" does not hold the phrase "name surname".
  const endsHalf = (at: number) => words[at] === 'name' && /^(first|given|last|family)$/.test(words[at - 1] ?? '');
  return words.flatMap((_, start) =>
    words.slice(start, endsHalf(start) ? start : start + 6).flatMap((_, more) => {
      const text = words.slice(start, start + more + 1).join('');
      const kind = kinds.get(text);
      return kind === undefined ? [] : { text, kind, whose: whoseOf(words.toSpliced(start, more + 1), kind) };
    }),
  );
}

function whoseOf(around: readonly string[], kind: Kind | null): Heading['whose'] {
  const issued = kind === 'email' || kind === 'login' || kind === 'id' || kind === 'anyId';
  const numbered = (word: string) => kind === 'email' && /^\d$/.test(word);
  const words = around.filter((word) => !fillerWords.has(word) && !numbered(word));
  if (words.length === 0) return 'plain';
  // "Course section" is the learner's, and "School name" is not.
  const isOther = (word: string) => otherWords.has(word) || (kind === 'name' && issuedWords.has(word));
  if (kind !== 'section' && words.some(isOther)) return 'other';
  if (words.some((word) => spareWords.has(word))) return 'spare';
  return words.every((word) => ownWords.has(word) || (issued && issuedWords.has(word))) ? 'own' : 'unknown';
}

export function headingOf(cell: string): Heading {
  // "As in the course list" says how to spell the name, not whose it is.
  const words = cell.length > 200 ? [] : wordsOf(cell.replace(/\bas (in|on|per|it|shown|listed|written)\b.*/i, ''));
  const explains = ({ whose }: Phrase) => whose === 'own' || whose === 'plain';
  // "Last" alone is a name, but "Last access" is not.
  const phrases = phrasesIn(words).filter(
    (phrase) => explains(phrase) || !alsoValues.has(phrase.text) || phrase.text === 'mail',
  );
  const weight = (phrase: Phrase) =>
    (phrase.kind === 'email' ? 1000 : 0) + (ownWords.has(phrase.text) ? 0 : 100) + phrase.text.length;
  const [best] = phrases.toSorted((one, other) => weight(other) - weight(one));
  if (best) return { kind: best.kind, whose: best.whose };
  return { kind: null, whose: words.some((word) => otherWords.has(word)) ? 'other' : 'unknown' };
}

export const nameKinds: ReadonlySet<Kind | null> = new Set(['full', 'name', 'given', 'preferred', 'family'] as const);
const personKinds = new Set<Kind | null>([...nameKinds, 'email', 'login', 'id', 'anyId']);

/** Whether a cell can only be a heading. "No e-mail" is a note about a person, and so is "Active". */
export function isHeading(cell: string): boolean {
  if (holdsAddress(cell)) return false;
  const { kind, whose } = headingOf(cell);
  return personKinds.has(kind) && whose !== 'unknown' && !alsoValues.has(plainWords(cell).join(''));
}

/** Takes the example out of "Email (such as ada@example.test)", so that a row of headings holds no address. */
export function withoutExample(row: string[]): string[] {
  const at = row.findIndex(holdsAddress);
  const [heading = ''] =
    /^[^@]+?(?= ?(\(|\be\.?g\b|\bfor example|\bsuch as))/i.exec(row[at]?.slice(0, 200) ?? '') ?? [];
  const { kind, whose } = headingOf(heading);
  return kind === 'email' && whose !== 'other' && row.some(isHeading) ? row.with(at, heading) : row;
}

/** Whether a row consists only of two or more column headings. Such a row holds no person, at any position. */
export function isAllHeadings(row: readonly string[]): boolean {
  if (row.some(holdsAddress)) return false;
  const cells = row.flatMap((cell) => cell.split(/[;,|]/)).filter((cell) => cell.trim() !== '');
  const headings = cells.map(headingOf);
  const found = new Set(headings.map(({ kind }) => kind));
  if (found.has(null) || found.size < 2 || headings.some(({ whose }) => whose === 'unknown')) return false;
  // Matches "First; Last", but not Ad, who is a student.
  return cells.some(isHeading) || (found.has('given') && found.has('family'));
}
