/**
 * Explains a rejection that comes from how the code was copied or saved, or from pasting it under the wrong language.
 * The parser's own message would not reveal that.
 */
import { type Language, languageTraits } from '#contract/language/languages.ts';

interface Mistake {
  message: string;
  line?: number;
  column?: number;
}

const saveAsText = 'Copy the code alone into a plain text file.';

const otherFormats: readonly (readonly [signature: RegExp, message: string])[] = [
  [/^\s*$/, 'Your code is empty.'],
  [/^\s*\{\\rtf/, `This is a rich text (RTF) document, not code. ${saveAsText}`],
  [/^%PDF-/, `This is a PDF, not code. ${saveAsText}`],
  [/^PK\p{Cc}{2}[^]?\0/u, `This is a ZIP archive or a Word document, not code. ${saveAsText}`],
  [/^\s*<(?:!doctype|html|head|body|meta|script|pre|code)\b/i, `This is HTML, not code. ${saveAsText}`],
  [
    /^\s*(?:(?!import\b)\w+\s+)?Copy(?: code)?[ \t]*[\r\n]/i,
    'Your code begins with the label of a Copy button. Remove the lines above the code.',
  ],
  [
    /^\s*1(?!\d)[^\r\n]*[\r\n]{1,2}[ \t]*2(?!\d)[^\r\n]*[\r\n]{1,2}[ \t]*3(?!\d)/,
    'Your code was copied with its line numbers. Copy it again without them.',
  ],
  [/^[^]{0,8}(?:[^\0]\0){4}/, 'This is UTF-16 text that was read as UTF-8. Save the file as UTF-8 and copy it again.'],
];

const blockComments = /\/\*[^]*?(?:\*\/|$)/g;

/** Undefined if the source looks like plain code. `prose` matches the parts that may show an example in a fence. */
export function pasteMistake(source: string, prose = blockComments): Mistake | undefined {
  const format = otherFormats.find(([signature]) => signature.test(source));
  if (format) return { message: format[1] };
  const code = source.replaceAll(prose, (comment) => comment.replaceAll(/[`~]/g, ' '));
  const line = code.split(/\r\n|[\n\r]/).findIndex((text) => /^\s*(?:```|~~~+ ?\w*\s*$)|[;}]```\s*$/.test(text)) + 1;
  if (line === 0) return undefined;
  return {
    message: 'Your code includes a Markdown code fence. Remove the fence lines and any text outside them.',
    line,
    column: 1,
  };
}

/** What to do about the character at a syntax error, if a word processor or chat program probably put it there. */
export function characterAdvice(character: string): string | undefined {
  if (/[‘’‚“”„]/.test(character)) return 'Replace curly quotation marks with straight ones.';
  if (/[‐-―−]/.test(character)) return 'Replace this dash with a plain minus sign.';
  if (character === '\u001B') return 'Remove the terminal colour codes.';
  if (character === '…') return 'Replace this ellipsis with three full stops.';
  if (/[\uFF01-\uFF5E]/.test(character))
    return `Replace this full-width character with "${character.normalize('NFKC')}".`;
  if (character === '\uFFFD') return 'A character was lost to a wrong encoding. Retype it, and save the file as UTF-8.';
  return /(?!\s)[\p{Cf}\p{Cc}]/u.test(character)
    ? 'Delete the invisible character here, or retype the line.'
    : undefined;
}

/** A line that only one family of languages has. TypeScript stands for its family, as it also parses JavaScript. */
const signatures: readonly (readonly [Language, RegExp])[] = [
  ['python', /^[ \t]*(?:(?:async )?def \w+\(.*[(:,]|class \w+(?:\(.*\))?:|from [\w.]+ import .+)[ \t]*$/m],
  ['go', /^(?:package \w+|func (?:\(.*?\) )?\w+[([].*\{)[ \t]*\r?$/m],
  ['typescript', /^[ \t]*(?:export (?:async |default )?(?:class|function|const) |(?:class|function) \w+.*\{[ \t]*$)/m],
];

/** Undefined unless the source has another family's lines and none of its own. */
export function wrongLanguage(source: string, chosen: Language): string | undefined {
  const [likely, ...others] = signatures.filter(([, line]) => line.test(source)).map(([language]) => language);
  if (likely === undefined || others.length > 0) return undefined;
  return languageTraits[likely].family === languageTraits[chosen].family ? undefined : looksLike(likely, chosen);
}

export function looksLike(likely: Language, chosen: Language): string {
  const { name, endings } = languageTraits[likely];
  const mismatch = `This looks like ${name}, but it was submitted as ${languageTraits[chosen].name}.`;
  return `${mismatch} Choose ${name} in the editor and paste it there, or name the file ${endings[0]}.`;
}
