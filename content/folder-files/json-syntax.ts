/** Finds and explains the first mistake in a text that is not JSON. */

export interface SyntaxMistake {
  /** An index into the text. */
  at: number;
  sentence: string;
}

export function firstSyntaxMistake(text: string): SyntaxMistake {
  const at = firstWrongCharacter(text);
  return { at, sentence: advice(text.slice(0, at), text.slice(at)) };
}

/** V8 names no position for some mistakes, so this bisects for the longest start that could still become JSON. */
function firstWrongCharacter(text: string): number {
  let good = 0;
  let bad = text.length + 1;
  while (bad - good > 1) {
    const middle = (good + bad) >> 1;
    if (mayContinue(text.slice(0, middle))) good = middle;
    else bad = middle;
  }
  return good;
}

function mayContinue(start: string): boolean {
  try {
    JSON.parse(start);
    return true;
  } catch (error) {
    const { message } = error as Error;
    return message.startsWith('Unexpected end') || message.includes(` at position ${start.length} (`);
  }
}

function advice(before: string, rest: string): string {
  // A quoted text matters only if the mistake is in it, or right behind it.
  const last = [...before.matchAll(/"((?:[^"\\]|\\.?)*)("?)/gs)].at(-1);
  const [, quoted = '', closing] = last && last.index + last[0].length === before.length ? last : [];
  const isInText = closing === '';
  const escape = isInText ? unfinishedEscape(quoted) : undefined;
  if (escape !== undefined && rest !== '') return escapeAdvice(escape + /^[^"\p{Z}\p{C}]?[a-z]{0,19}/iu.exec(rest)![0]);
  const falseEnd = curlyEnd(quoted);
  if (falseEnd !== undefined) return `the curly quote ${falseEnd} does not end a text. Replace it with a straight ".`;
  if (rest === '') return 'the JSON ends too soon. Close every quote and bracket.';
  return isInText ? controlAdvice(rest[0]!) : punctuationAdvice(before.trimEnd(), rest);
}

/** Complete escapes go first, because the second backslash in `\\` starts nothing. */
const unfinishedEscape = (quoted: string): string | undefined =>
  /\\(u[\da-f]{0,3})?$/i.exec(quoted.replaceAll('\\\\', '_'))?.[0];

/** A curly quote without a partner, where the writer meant the text to end. The text then ran on into the JSON. */
const curlyEnd = (quoted: string): string | undefined =>
  /[“”«»″＂](?=\s*([:,\]}]|$))/.exec(quoted.replaceAll(/“[^“”„]*”|„[^“”„]*[“”]|«[^«»]*»/g, '_'))?.[0];

const escapeAdvice = (escape: string): string =>
  `${escape === '\\' ? 'a text has a lone backslash in it' : `JSON has no escape ${escape}`}. Write a backslash as \\\\.`;

function controlAdvice(character: string): string {
  if (/[\r\n]/.test(character))
    return 'a text has a line break in it. Close the text with " on this line, and write any line break as \\n.';
  if (character === '\t') return 'a text has a tab in it. Replace it with spaces, or write it as \\t.';
  return `a text has ${characterName(character)} in it. Remove it.`;
}

function punctuationAdvice(before: string, rest: string): string {
  const [character = ''] = rest;
  if (character === '/') return 'JSON has no comments. Remove this one.';
  if (before.endsWith(',') && /[\]}]/.test(character)) return 'a comma comes before the closing bracket. Remove it.';
  if (/['`‘’‚“”„«»″＂]/.test(character))
    return `JSON takes only straight double quotes. Replace ${/[‘’“”]/.test(character) ? 'the curly quote ' : ''}${character} with ".`;
  if (/[^ -~]/.test(character)) {
    const remedy = /[\p{Z}\p{C}]/u.test(character)
      ? 'Remove it'
      : 'Retype it as plain punctuation, or put it in quotes';
    return `JSON does not allow ${characterName(character)} here. ${remedy}.`;
  }
  const found = JSON.stringify(rest.slice(0, 20).replace(/(?<=[^])\n[^]*/, ''));
  return `this is not valid JSON. Check the commas, quotes and brackets before ${found}.`;
}

/** With its code point, because the character may be invisible, or look like an ordinary one. */
export function characterName(character: string): string {
  const code = `(U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')})`;
  if (/[\u00a0\u2007\u202f]/.test(character)) return `a no-break space ${code}`;
  if (/\p{Zs}/u.test(character)) return `an unusual space ${code}`;
  return /[\p{Z}\p{C}]/u.test(character) ? `an invisible character ${code}` : `the character ${character} ${code}`;
}
