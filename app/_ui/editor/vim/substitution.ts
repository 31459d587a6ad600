/**
 * Works out what `:s` changes, as Vim does (`:help :s_flags`, `:help sub-replace-special`). monaco-vim's own ignores
 * case, takes JavaScript's patterns, and skips a match that touches the previous one. Pure.
 */
import { unsupported, vimPattern, VimRefusal } from './pattern.ts';

export interface Substitution {
  pattern: RegExp;
  /** In Vim's syntax. */
  replacement: string;
  /** Whether it changes every match in a line, or only the first. */
  everyMatch: boolean;
}

/** What an empty pattern, `~` and a bare `:s` stand for. */
export interface Earlier {
  pattern: RegExp | null;
  replacement: string | null;
}

/** Reads what follows `:s`, such as `/a/b/g`. Throws a `VimRefusal`. */
export function readSubstitution(written: string, earlier: Earlier): Substitution {
  const [separator = '', ...rest] = written.trimStart().match(/\\.|./gu) ?? [];
  if (/[\w"|]/.test(separator)) throw new VimRefusal('Write it as :s/old/new/');
  const parts = [''];
  for (const token of rest)
    if (token === separator && parts.length < 3) parts.push('');
    else if (token === '~' && parts.length === 2) parts[1] += earlier.replacement ?? '';
    else parts[parts.length - 1] += token === `\\${separator}` ? separator : token;
  const [given = '', replacement = separator ? '' : earlier.replacement, flags = ''] = parts;
  const [unknown] = /[^giIe\s]+/.exec(flags) ?? [];
  if (unknown) unsupported(`The flag ${unknown}`);
  if (replacement?.startsWith('\\=')) unsupported('\\=');
  const ignoreCase = flags.lastIndexOf('i') > flags.lastIndexOf('I');
  const pattern = given
    ? vimPattern(given, ignoreCase)
    : earlier.pattern && new RegExp(earlier.pattern.source, ignoreCase ? 'imu' : 'mu');
  if (!pattern || replacement === null) throw new VimRefusal('There is no earlier pattern to repeat');
  return { pattern, replacement, everyMatch: flags.includes('g') };
}

/** Offsets into the text. */
export interface Change {
  from: number;
  to: number;
  text: string;
}

/** The changes for matches that start in the lines `first` to `last`, counted from 0. Lines end in `\n`. */
export function changesFor(text: string, first: number, last: number, substitution: Substitution): Change[] {
  const { pattern, replacement, everyMatch } = substitution;
  const search = new RegExp(pattern, `${pattern.flags}g`);
  const changes: Change[] = [];
  let line = -1;
  let lineEnd = -1;
  let changedLine = -1;
  for (const match of text.matchAll(search)) {
    for (; match.index > lineEnd; line += 1) lineEnd = (text.indexOf('\n', lineEnd + 1) + 1 || text.length + 1) - 1;
    if (line > last) break;
    const isRepeat = line === changedLine;
    // Vim finds no empty match at the end of the previous one, nor a second match at the end of a line.
    const isSpent = isRepeat && match[0] === '' && [changes.at(-1)?.to, lineEnd].includes(match.index);
    if (line < first || isSpent || (isRepeat && !everyMatch)) continue;
    changedLine = line;
    changes.push({ from: match.index, to: match.index + match[0].length, text: expanded(replacement, match) });
  }
  return changes;
}

/** Vim writes a NUL for `\n`, which nobody wants in code. */
const characters: Readonly<Partial<Record<string, string>>> = { r: '\n', n: '\n', t: '\t' };

function expanded(replacement: string, match: RegExpExecArray): string {
  /** The letter of `\U` or `\L`, while it is in force. */
  let all = '';
  /** The same for `\u` or `\l`. */
  let next = '';
  let result = '';
  for (const token of replacement.match(/\\.|./gu) ?? []) {
    const name = token.length > 1 && token.startsWith('\\') ? token.slice(1) : null;
    if (name !== null && /[ULEe]/.test(name)) all = name;
    else if (name !== null && /[ul]/.test(name)) next = name;
    else {
      const piece = cased(pieceOf(token, name, match), all);
      result += cased(piece.slice(0, 1), next) + piece.slice(1);
      if (piece !== '') next = '';
    }
  }
  return result;
}

function pieceOf(token: string, escaped: string | null, match: RegExpExecArray): string {
  if (escaped === null) return token === '&' ? match[0] : token;
  return /\d/.test(escaped) ? (match[Number(escaped)] ?? '') : (characters[escaped] ?? escaped);
}

const cased = (text: string, by: string): string =>
  /u/i.test(by) ? text.toUpperCase() : /l/i.test(by) ? text.toLowerCase() : text;
