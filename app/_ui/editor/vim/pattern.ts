/** Translates a pattern in Vim's default syntax (`:help pattern-overview`) into a JavaScript one. Pure. */

/** Vim would refuse the command, or we cannot do what Vim would. The message is for the learner. */
export class VimRefusal extends Error {}

/** By the letter after the backslash. Unlike JavaScript's classes, none matches a line break. */
const classes: Readonly<Partial<Record<string, string>>> = {
  s: '[ \\t]',
  S: '[^ \\t\\n]',
  d: '\\d',
  D: '[^\\d\\n]',
  w: '\\w',
  W: '[^\\w\\n]',
  a: '[A-Za-z]',
  l: '[a-z]',
  u: '[A-Z]',
  h: '[A-Za-z_]',
  x: '[\\dA-Fa-f]',
  n: '\\n',
  t: '\\t',
};

/** These need a backslash to be special. After `\v`, they need one to be plain. */
const operators: Readonly<Partial<Record<string, string>>> = {
  '(': '(',
  '%(': '(?:',
  ')': ')',
  '|': '|',
  '+': '+',
  '?': '?',
  '=': '?',
  '<': '\\b(?=\\w)',
  '>': '\\b(?<=\\w)',
};

/** A collection, a count in braces, or one character; the last two may follow a backslash. */
const tokens = {
  magic: /\[\^?\]?(?:\\.|\[:\w+:\]|[^\]\\])*\]|\\\{[^}]*\}|\\%\(|\\?./gu,
  veryMagic: /\[\^?\]?(?:\\.|\[:\w+:\]|[^\]\\])*\]|\\.|\{[^}]*\}|%\(|./gu,
};

/** `\c` or `\C` in the pattern overrides `ignoreCase`. Throws a `VimRefusal` rather than guess. */
export function vimPattern(pattern: string, ignoreCase: boolean): RegExp {
  const veryMagic = pattern.startsWith('\\v');
  const all: string[] = (veryMagic ? pattern.slice(2).match(tokens.veryMagic) : pattern.match(tokens.magic)) ?? [];
  const parts = all.filter((token) => !/^\\c$/i.test(token)).map((token) => (veryMagic ? asMagic(token) : token));
  const source = parts.map((token, index) => translated(token, parts[index - 1], parts[index + 1])).join('');
  const folds = all.includes('\\c') || (ignoreCase && !all.includes('\\C'));
  try {
    return new RegExp(source, folds ? 'imu' : 'mu');
  } catch {
    throw new VimRefusal(`Invalid pattern: ${pattern}`);
  }
}

function asMagic(token: string): string {
  if (/^\\[(){|+?=<>@%&]$/.test(token)) return token.slice(1);
  return /^[(){|+?=<>@%&]/.test(token) ? `\\${token}` : token;
}

function translated(token: string, before: string | undefined, after: string | undefined): string {
  const opens = before === undefined || ['\\(', '\\%(', '\\|', '\\n'].includes(before);
  if (token === '^') return opens ? '^' : '\\^';
  if (token === '$') return after === undefined || ['\\)', '\\|', '\\n'].includes(after) ? '$' : '\\$';
  if (token === '*') return opens || before === '^' ? '\\*' : '*';
  if (token === '.') return '.';
  if (token.length > 2 && token.startsWith('[')) return collection(token);
  if (token.startsWith('\\{')) return count(token);
  if (token.length === 1 || !token.startsWith('\\')) return plain(token);
  const name = token.slice(1);
  const known = operators[name] ?? classes[name];
  if (known !== undefined) return known;
  if (/[1-9]/.test(name)) return token;
  return /[\w@%&]/.test(name) ? unsupported(token) : plain(name);
}

const plain = (character: string): string => character.replace(/[$()*+./?[\\\]^{|}]/, '\\$&');

/** `\{2,3}`, or `\{-}` for as few as possible. */
function count(token: string): string {
  const [, lazy, least, comma, most] = /^\\\{(-?)(\d*)(,?)(\d*)\\?\}$/.exec(token) ?? unsupported(token);
  return `{${least || 0},${comma ? most : least}}${lazy ? '?' : ''}`;
}

function collection(token: string): string {
  if (token.includes('[:')) unsupported(token);
  const negated = token.startsWith('[^');
  // A backslash before any other character is a plain one.
  const members = token.slice(negated ? 2 : 1, -1).replace(/\\[\]^\\nt-]|[[\]\\]/g, (found) => found.padStart(2, '\\'));
  return negated ? `[^\\n${members.replace(/^-/, '\\-')}]` : `[${members}]`;
}

export function unsupported(what: string): never {
  throw new VimRefusal(`${what} isn’t supported, so nothing changed`);
}
