/**
 * Removes the comments and docstrings from a kata's contract, for an attempt from memory. A scanner is enough, because
 * a file of declarations has no regular expressions and no f-strings. Pure.
 */
import { languages, languageTraits, type Language, type LanguageTraits } from '#contract/language/languages.ts';

/** Offsets into a text. `end` is exclusive. */
interface Span {
  start: number;
  end: number;
}

const strippers: Record<LanguageTraits['contract'], (contract: string) => string> = {
  'api.d.ts': (contract) => without(contract, typeScriptComments(contract)),
  'api.go': (contract) => without(contract, commentsBy(goToken, contract)),
  'api.pyi': (contract) => withoutDocstrings(without(contract, commentsBy(pythonToken, contract))),
};

type Contracts = Partial<Record<Language, string>>;

export function bareContracts(contracts: Contracts): Contracts {
  const bare: Contracts = {};
  for (const language of languages) {
    const contract = contracts[language]?.replaceAll('\r\n', '\n');
    if (contract !== undefined) bare[language] = strippers[languageTraits[language].contract](contract);
  }
  return bare;
}

const anyOf = (...patterns: RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'), 'g');

const slashComment = /(?<comment>\/\/[^\n]*|\/\*[^]*?\*\/)/;
const quoted = /"(?:\\[^]|[^"\\\n])*"|'(?:\\[^]|[^'\\\n])*'/;
const tripleQuoted = /"{3}(?:\\[^]|[^\\])*?"{3}|'{3}(?:\\[^]|[^\\])*?'{3}/;

// Strings are tokens too, so that the slashes in "https://" begin no comment.
const goToken = anyOf(slashComment, quoted, /`[^`]*`/);
const pythonToken = anyOf(/(?<comment>#[^\n]*)/, tripleQuoted, quoted);

const spanOf = (match: RegExpExecArray): Span => ({ start: match.index, end: match.index + match[0].length });

const commentsBy = (token: RegExp, text: string): Span[] =>
  [...text.matchAll(token)].filter(({ groups }) => groups?.comment).map(spanOf);

/** A template literal type may nest code, so this tracks which brace returns to a template's text. */
function typeScriptComments(text: string): Span[] {
  const token = anyOf(slashComment, quoted, /[`{}]/);
  const comments: Span[] = [];
  const open: ('brace' | 'template')[] = [];
  for (let match = token.exec(text); match; match = token.exec(text)) {
    if (match.groups?.comment) comments.push(spanOf(match));
    else if (match[0] === '{') open.push('brace');
    else if (match[0] === '`' || (match[0] === '}' && open.pop() === 'template')) {
      const literal = /^(?:\\[^]|[^\\])*?(?:`|\$\{)/.exec(text.slice(token.lastIndex))?.[0] ?? '';
      if (literal.endsWith('{')) open.push('template');
      token.lastIndex += literal.length;
    }
  }
  return comments;
}

/** In an outline: a block whose only statements are strings, from its colon on. */
const documentedBody = /(?<=^( *)(?:class|def|async|if|elif|else)\b.*:)(?:\s*[ru]?"_+)+ *$(?!\s*^\1 +\S)/gim;
/** In an outline: a statement that consists of strings. */
const docstring = /(?<=^ *)(?:[ru]?"_+ *)+$/gim;

function withoutDocstrings(stub: string): string {
  // A block needs a statement. Replacing from the end keeps the earlier offsets right.
  const filled = [...outlineOf(stub).matchAll(documentedBody)]
    .map(spanOf)
    .reduceRight((text, { start, end }) => `${text.slice(0, start)} ...${text.slice(end)}`, stub);
  return without(filled, [...outlineOf(filled).matchAll(docstring)].map(spanOf));
}

/** A stub of the same length with one statement per line, in which a string is a quote and underscores. */
function outlineOf(stub: string): string {
  let depth = 0;
  return stub.replace(anyOf(tripleQuoted, quoted, /\\?\n|[\t()[\]{}]/), (token) => {
    if (/^["']/.test(token)) return '"'.padEnd(token.length, '_');
    if ('([{'.includes(token)) depth += 1;
    else if (')]}'.includes(token)) depth -= 1;
    else if (depth > 0 || token !== '\n') return ' '.repeat(token.length);
    return token;
  });
}

/** Stands for removed text. No source has this noncharacter. */
const gap = '\uFFFF';

/** Also drops the lines that only the spans filled. A line break within a span stays, as it may end a statement. */
function without(text: string, spans: readonly Span[]): string {
  const gapped = spans.reduceRight(
    (rest, { start, end }) => rest.slice(0, start) + rest.slice(start, end).replace(/[^\n]*/g, gap) + rest.slice(end),
    text,
  );
  return gapped
    .replace(/[ \t]*\uFFFF[ \t\uFFFF]*/g, gap)
    .replace(/(?<=^|\n\n|[:{(]\n)\uFFFF[\n\uFFFF]*\n/g, '')
    .replace(/^\uFFFF\n|\uFFFF$/gm, '')
    .replaceAll(gap, ' ');
}
