/**
 * Measures a Go function's length in gofmt's text. gofmt needs the toolchain, so the caller brings that text, and a
 * scanner is enough to find the function in it. The judge and the editor both use this.
 */
import type { LineCount } from './line-count.ts';

/** Counts the lines of a package-level function, from signature to closing brace, without blank lines and comments. */
export function countGoLines(formatted: string, name: string): LineCount {
  const declarations = declarationsIn(tokensOf(formatted));
  const seen = new Set<string>();
  let found = declarations.get(name);
  // `var name = other` counts as `other`, as in JavaScript and Python.
  while (found?.alias !== undefined && !seen.has(found.alias) && declarations.has(found.alias)) {
    seen.add(found.alias);
    found = declarations.get(found.alias);
  }
  return found ? { kind: 'counted', lines: linesIn(found.tokens) } : { kind: 'absent' };
}

interface Token {
  text: string;
  line: number;
  /** How many brackets are open around it. */
  depth: number;
}

/** A literal or a comment that is never closed runs to the end, so any text takes linear time. */
const tokenPattern = new RegExp(
  [
    /\/\/[^\n]*/,
    /\/\*[^]*?(?:\*\/|$)/,
    /`[^`]*`?/,
    /"(?:[^"\\\n]|\\[^\n])*"?/,
    /'(?:[^'\\\n]|\\[^\n])*'?/,
    /\d[\w.]*/,
    /[\p{L}\p{Nd}_]+/u,
    /\+\+|--|\n|\S/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);
const endsAStatement = /^(?!(?:func|var|const|type|struct|interface|map|chan)$)(?:[\p{L}\p{Nd}_"'`)\]}]|\+\+|--)/u;

/** Drops comments, and adds the semicolons that Go infers at the ends of lines. */
function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let [line, depth] = [1, 0];
  for (const [token] of text.matchAll(tokenPattern)) {
    const breaks = token.split('\n').length - 1;
    if (!/^(?:\n|\/\/|\/\*)/.test(token)) {
      if (/^[)\]}]/.test(token)) depth -= 1;
      tokens.push({ text: token, line, depth });
      if (/^[([{]/.test(token)) depth += 1;
    } else if (breaks > 0 && endsAStatement.test(tokens.at(-1)?.text ?? '')) tokens.push({ text: ';', line, depth });
    line += breaks;
  }
  return tokens;
}

/** Splits at each `separator` that stands at this depth. */
function split(tokens: readonly Token[], separator: string, depth: number): Token[][] {
  const parts: Token[][] = [[]];
  for (const token of tokens) {
    if (token.text === separator && token.depth === depth) parts.push([]);
    else parts.at(-1)!.push(token);
  }
  return parts;
}

interface Declaration {
  tokens: readonly Token[];
  /** The name that a variable is set to, if its value is only that. */
  alias?: string;
}

/** The package's functions, and its variables that are declared with a value. A method's name follows a bracket. */
function declarationsIn(tokens: readonly Token[]): Map<string, Declaration> {
  return new Map(
    split(tokens, ';', 0).flatMap((declaration): [string, Declaration][] => {
      const [keyword, next] = declaration;
      if (keyword?.text === 'func' && next) return [[next.text, { tokens: declaration }]];
      if (keyword?.text !== 'var') return [];
      if (next?.text !== '(') return variablesIn(declaration.slice(1), 0);
      return split(declaration.slice(2, -1), ';', 1).flatMap((variables) => variablesIn(variables, 1));
    }),
  );
}

/** Reads `a, b T = x, y`. If a call produces the function, the whole call counts. */
function variablesIn(tokens: readonly Token[], depth: number): [string, Declaration][] {
  const [left = [], right] = split(tokens, '=', depth);
  if (!right) return [];
  const values = split(right, ',', depth);
  return split(left, ',', depth).flatMap(([name], at): [string, Declaration][] => {
    const [only, more] = (values[at] ?? []).filter(({ text }) => text !== '(' && text !== ')');
    const isCall = values[at]?.[0] === only && values[at]?.length !== 1;
    return name ? [[name.text, only && !more && !isCall ? { tokens, alias: only.text } : { tokens }]] : [];
  });
}

/** A raw string counts with each of its lines that is not blank. */
const linesIn = (tokens: readonly Token[]): number =>
  new Set(
    tokens
      .filter(({ text }) => text !== ';')
      .flatMap(({ text, line }) => text.split('\n').flatMap((part, below) => (part.trim() === '' ? [] : line + below))),
  ).size;
