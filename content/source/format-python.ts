/** Formats Python in the starters' style, and finds its syntax errors. Call `startRuff` first. */
import { PositionEncoding, Workspace, type Diagnostic } from '@astral-sh/ruff-wasm-web';
import type { Formatted } from './format-source.ts';

/** Lines and columns count from 1. */
export type SyntaxProblem = { message: string } & Record<`${'start' | 'end'}${'LineNumber' | 'Column'}`, number>;

const style = { 'line-length': 80, 'target-version': 'py314', lint: { select: [] } };
let workspace: Workspace | undefined;
const ruff = (): Workspace => (workspace ??= new Workspace(style, PositionEncoding.Utf16));

export const syntaxErrorsIn = (source: string): SyntaxProblem[] =>
  (ruff().check(source) as Diagnostic[]).map(({ message, start_location: start, end_location: end }) => ({
    message,
    startLineNumber: start.row,
    startColumn: start.column,
    endLineNumber: end.row,
    endColumn: end.column,
  }));

export function formatPython(source: string): Formatted {
  const [error] = syntaxErrorsIn(source);
  if (error) return { kind: 'syntax-error', line: error.startLineNumber, message: error.message.slice(0, 200) };
  return { kind: 'formatted', source: ruff().format(source), keptWide: false };
}
