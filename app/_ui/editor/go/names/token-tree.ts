/** Splits Go into tokens, and nests them by their brackets. It takes any text, because the learner is still typing. */
import { keywords } from './predeclared.ts';

export interface Token {
  /** A pair of brackets is one token, whose text is the opening one. A line break that ends a statement is `\n`. */
  text: string;
  start: number;
  end: number;
  /** The tokens between the brackets. */
  inside?: Token[];
  /** On a line's first token: the comment above the line, or else at its end. */
  doc?: string;
}

const pattern =
  /\/\/.*|\/\*[^]*?(?:\*\/|$)|`[^`]*`?|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|\d[\w.]*|[\p{L}\p{Nd}_]+|\.\.\.|<-|[:=!<>]=|&&|\|\||\+\+|--|\n|\S/gu;
const openers: Partial<Record<string, string>> = { ')': '(', ']': '[', '}': '{' };

export const isName = (token: Token | undefined): token is Token & { inside?: undefined } =>
  token !== undefined && /^[\p{L}_]/u.test(token.text) && !keywords.includes(token.text);

const endsAStatement = (token: Token | undefined): boolean =>
  isName(token) || /^([\d"'`([{]|\+\+|--|(break|continue|fallthrough|return)$)/.test(token?.text ?? '');

export function treeOf(source: string): Token[] {
  const file: Token[] = [];
  const open: Token[] = [];
  const level = () => open.at(-1)?.inside ?? file;
  let above: string[] = [];
  let line: { first?: Token; comment?: string } = {};
  for (const { 0: text, index: start } of source.matchAll(pattern)) {
    const token: Token = { text, start, end: start + text.length };
    const opener = openers[text];
    if (text.startsWith('/*')) continue;
    if (text.startsWith('//')) line.comment = text.replace(/^\/\/ ?/, '');
    else if (text === '\n') {
      if (line.first) line.first.doc = above.join('\n') || line.comment;
      above = !line.first && line.comment !== undefined ? [...above, line.comment] : [];
      line = {};
      if (endsAStatement(level().at(-1))) level().push(token);
    } else if (opener) {
      const depth = open.findLastIndex((one) => one.text === opener);
      if (depth >= 0) for (const [at, closed] of open.splice(depth).entries()) closed.end = at ? start : token.end;
    } else {
      // A declaration at the margin ends what was left open, so one missing bracket spoils only its own function.
      if (open.length > 0 && source[start - 1] === '\n' && /^(func \S|type )/.test(source.slice(start, start + 6))) {
        for (const closed of open.splice(0)) closed.end = start - 1;
        file.push({ text: '\n', start: start - 1, end: start });
      }
      line.first ??= token;
      level().push(token);
      if (/^[([{]/.test(text)) open.push(Object.assign(token, { inside: [], end: source.length }));
    }
  }
  return file;
}

/** Whether a character typed at `offset` would be part of a comment or a string. */
export function isInText(source: string, offset: number): boolean {
  for (const { 0: text, index } of `${source.slice(0, offset)}_`.matchAll(pattern))
    if (index + text.length > offset) return /^(\/[/*]|["'`])/.test(text);
  return false;
}

export const indexOf = (tokens: readonly Token[], ...texts: string[]): number =>
  tokens.findIndex(({ text }) => texts.includes(text));

/** Leaves out empty parts. */
export function split(tokens: readonly Token[] = [], ...separators: string[]): Token[][] {
  const parts: Token[][] = [[]];
  for (const token of tokens) {
    if (separators.includes(token.text)) parts.push([]);
    else parts.at(-1)!.push(token);
  }
  return parts.filter((part) => part.length > 0);
}

export const hasHeader = ([first]: readonly Token[]): boolean => /^(if|for|switch)$/.test(first?.text ?? '');
export const isCase = ([first]: readonly Token[]): boolean => /^(case|default)$/.test(first?.text ?? '');

/** A case's label is a statement of its own, without its colon. A header keeps its semicolons. */
export function statementsOf(tokens: readonly Token[] = []): Token[][] {
  const statements: Token[][] = [[]];
  for (const token of tokens) {
    const current = statements.at(-1)!;
    const { text } = token;
    if (text === '\n' || (text === ';' && !hasHeader(current)) || (text === ':' && isCase(current)))
      statements.push([]);
    else current.push(token);
  }
  return statements.filter((statement) => statement.length > 0);
}
