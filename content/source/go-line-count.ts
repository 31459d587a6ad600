/**
 * Measures a Go function's length in gofmt's text. gofmt needs the toolchain, so the caller brings that text, and a
 * scanner is enough to find the function in it. The judge and the editor both use this.
 */
import type { LineCount } from './line-count.ts';

/** Counts the lines of a package-level function, from signature to closing brace, without blank lines and comments. */
export function countGoLines(formatted: string, name: string): LineCount {
  const declarations = declarationsIn(tokensOf(formatted));
  // `var name = other` counts as `other`, as in JavaScript and Python. A set visits what is added to it, once.
  const names = new Set([name]);
  const aliases = new Map(declarations.flatMap(({ name: from, alias }) => (alias ? [[from, alias]] : [])));
  for (const one of names) names.add(aliases.get(one) ?? one);
  const found = declarations.filter((one) => names.has(one.name)).map(({ tokens }) => tokens);
  return found.length > 0
    ? { kind: 'counted', lines: Math.max(...[...new Set(found)].map(linesIn)) }
    : { kind: 'absent' };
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
    /\+\+|--|==|\n|\S/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);
const endsAStatement = /^(?!(?:func|var|const|type|struct|interface|map|chan)$)(?:[\p{L}\p{Nd}_"'`)\]}]|\+\+|--)/u;

/** Drops comments, and adds the semicolons that Go infers at the ends of lines. */
function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  let depth = 0;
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
  name: string;
  tokens: readonly Token[];
  /** The name that a variable is set to, if its value is only that. */
  alias?: string;
}

/** The package's functions and variables. A method gets the name "(", because its receiver comes first. */
const declarationsIn = (tokens: readonly Token[]): Declaration[] =>
  split(tokens, ';', 0).flatMap((declaration) => {
    const [keyword, next] = declaration;
    if (keyword?.text === 'func' && next)
      return next.text === 'init' ? setBy(declaration) : [{ name: next.text, tokens: declaration }];
    if (keyword?.text !== 'var') return [];
    if (next?.text !== '(') return variablesIn(declaration.slice(1), 0);
    return split(declaration.slice(2, -1), ';', 1).flatMap((variables) => variablesIn(variables, 1));
  });

/** An `init` function counts as each variable that it sets. */
const setBy = (tokens: readonly Token[]): Declaration[] =>
  tokens.flatMap(({ text }, at) =>
    tokens[at + 1]?.text === '=' && tokens[at - 1]?.text !== '.' ? { name: text, tokens } : [],
  );

/** Reads `a, b T = x, y`. If a call produces the function, the whole call counts. */
function variablesIn(tokens: readonly Token[], depth: number): Declaration[] {
  const [left = [], right] = split(tokens, '=', depth);
  if (!right) return [];
  const values = split(right, ',', depth).map((value) => value.map(({ text }) => text).join(' '));
  return split(left, ',', depth).flatMap(([name], at) =>
    name ? { name: name.text, tokens, alias: /^(?:\( )*(\S+)(?: \))*$/.exec(values[at] ?? '')?.[1] } : [],
  );
}

/** A raw string counts with each of its lines that is not blank. */
const linesIn = (tokens: readonly Token[]): number =>
  new Set(
    tokens
      .filter(({ text }) => text !== ';')
      .flatMap(({ text, line }) => text.split('\n').flatMap((part, below) => (part.trim() === '' ? [] : line + below))),
  ).size;
