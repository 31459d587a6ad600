/** Measures a Python function's length, after the pinned Ruff has formatted it at width 120. */
import { initSync, PositionEncoding, Workspace } from '@astral-sh/ruff-wasm-web';
import type { LineCount } from './line-count.ts';

/** Ignoring trailing commas lets Ruff rejoin lines, so the learner's layout never changes the count. */
const style = { 'line-length': 120, 'target-version': 'py314', format: { 'skip-magic-trailing-comma': true } };

let ruff: Workspace | undefined;
let sound = true;

/** Call it once before counting, with the bytes of the package's ruff_wasm_bg.wasm. */
export function startRuff(binary: BufferSource): void {
  initSync({ module: binary });
  ruff ??= new Workspace(style, PositionEncoding.Utf16);
}

/** False once a text has overflowed Ruff's stack. Its memory may then be corrupt, so the process must be replaced. */
export const ruffIsSound = (): boolean => sound;

/** Counts decorators, signature and body, without blank lines, comments and docstrings. */
export function countPythonLines(source: string, name: string): LineCount {
  if (!ruff || !sound) throw new Error('Ruff is not running. Call startRuff in a new process.');
  try {
    const plain = source.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
    // Removing comments also removes `# fmt: off` and its relatives.
    const formatted = ruff.format(withoutComments(ruff, plain));
    const lengths = functionsNamed(name, statementsOf(ruff, formatted)).map(linesIn);
    return lengths.length > 0
      ? { kind: 'counted', lines: lengths.reduce((one, other) => Math.max(one, other)) }
      : { kind: 'absent' };
  } catch (error) {
    // Ruff reports a syntax error as a plain Error. Any other kind interrupted it.
    if (error instanceof Error && error.name === 'Error')
      return { kind: 'unformattable', message: error.message.replace(/ at byte range .*/s, '').slice(0, 200) };
    sound = false;
    return { kind: 'unformattable', message: 'It is nested too deeply.' };
  }
}

/** Ruff lists tokens as text, such as `Comment 51..54`, with offsets in bytes. */
const tokensOf = (workspace: Workspace, text: string) =>
  [...workspace.tokens(text).matchAll(/^ +(\w+) (\d+)\.\.(\d+)/gm)].map(([, kind, start, end]) => ({
    kind: kind!,
    start: Number(start),
    end: Number(end),
  }));

const encoder = new TextEncoder();
const decoder = new TextDecoder();

function withoutComments(workspace: Workspace, text: string): string {
  const bytes = encoder.encode(text);
  for (const { kind, start, end } of tokensOf(workspace, text)) if (kind === 'Comment') bytes.fill(0x20, start, end);
  return decoder.decode(bytes);
}

/** One logical line: a simple statement, a decorator or a block's heading. */
interface Statement {
  depth: number;
  text: string;
  /** Its tokens outside brackets. */
  outer: { kind: string; text: string }[];
}

function statementsOf(workspace: Workspace, text: string): Statement[] {
  const bytes = encoder.encode(text);
  const between = (start: number, end: number) => decoder.decode(bytes.subarray(start, end));
  const statements: Statement[] = [];
  let depth = 0;
  let brackets = 0;
  let from = 0;
  let outer: Statement['outer'] = [];
  for (const { kind, start, end } of tokensOf(workspace, text)) {
    if (kind === 'Indent') depth += 1;
    else if (kind === 'Dedent') depth -= 1;
    else if (kind === 'Newline') {
      statements.push({ depth, text: between(from, end), outer });
      from = end;
      outer = [];
    } else if (/^R(par|sqb|brace)$/.test(kind)) brackets -= 1;
    else if (kind !== 'NonLogicalNewline') {
      if (brackets === 0) outer.push({ kind, text: between(start, end).normalize('NFKC') });
      if (/^L(par|sqb|brace)$/.test(kind)) brackets += 1;
    }
  }
  return statements;
}

const opensScope = ({ outer }: Statement): boolean => outer.some(({ kind }) => kind === 'Def' || kind === 'Class');

const defines = ({ outer }: Statement, name: string): boolean =>
  outer.some(({ text }, at) => {
    if (text !== name) return false;
    const before = outer[at - 1]?.kind;
    const after = outer[at + 1]?.kind;
    if (before === 'Def') return true;
    const annotated = at === 0 && after === 'Colon' && outer.some(({ kind }) => kind === 'Equal');
    return annotated || ((at === 0 || before === 'Equal') && after === 'Equal');
  });

/** The module's last definition. One under `if` or `try` may never run, so it does not replace earlier ones. */
function definitionsOf(name: string, statements: readonly Statement[]): Statement[][] {
  let found: Statement[][] = [];
  for (let first = 0, end = 0; first < statements.length; first = end) {
    while (statements[end]!.outer[0]?.kind === 'At') end += 1;
    const heading = statements[end++]!;
    if (opensScope(heading)) while ((statements[end]?.depth ?? 0) > heading.depth) end += 1;
    if (!defines(heading, name)) continue;
    if (heading.depth === 0) found = [];
    found.push(statements.slice(first, end));
  }
  return found;
}

/** Each one costs a pass over the module. */
const aliasesMax = 20;

/** Follows `name = other` to what `other` was at that point, as the count of JavaScript does. */
function functionsNamed(name: string, statements: readonly Statement[]): Statement[][] {
  let found = definitionsOf(name, statements);
  for (let at = 0, aliases = 0; at < found.length && aliases < aliasesMax; at++) {
    const first = found[at]![0]!;
    const [sign, other] = first.outer.slice(-2);
    if (sign?.kind !== 'Equal' || other?.kind !== 'Identifier') continue;
    aliases += 1;
    found = found.concat(definitionsOf(other.text, statements.slice(0, statements.indexOf(first))));
  }
  return found;
}

function linesIn(statements: readonly Statement[]): number {
  const isDocstring = ({ depth, outer }: Statement, before: Statement | undefined) =>
    before !== undefined && opensScope(before) && depth > before.depth && outer.every(({ kind }) => kind === 'String');
  return statements
    .filter((statement, at) => !isDocstring(statement, statements[at - 1]))
    .flatMap(({ text }) => text.split('\n'))
    .filter((line) => line.trim() !== '').length;
}
