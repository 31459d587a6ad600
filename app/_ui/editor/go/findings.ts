/** Turns what the server found in a Go source into what the editor shows. Pure. */
import { countGoLines } from '#content/source/go-line-count.ts';
import type { Problem } from '#contract/language/inspection.ts';
import type { FormatOutcome } from '../checks/format-report.ts';
import type { Finding } from '../checks/inspector.ts';
import type { TypeState } from '../checks/type-state.ts';

/** `counted` names the function whose length the judge limits. Only gofmt's text can say how long it is. */
export function stateOf(finding: Finding, counted: string | null): TypeState {
  if (finding.kind === 'hindered') return { kind: 'unchecked', reason: finding.reason };
  const { formatted, problems } = finding;
  const lines = counted === null || formatted === null ? undefined : countGoLines(formatted, counted);
  return { kind: 'ready', problems: problems.length, lines, contract: [] };
}

export function formattingOf(finding: Finding, source: string): FormatOutcome {
  if (finding.kind === 'hindered') return { kind: 'hindered', reason: finding.reason };
  const { formatted, problems } = finding;
  // gofmt ends lines with a line feed, whereas the editor keeps the ending that the text came with.
  const ending = source.includes('\r\n') ? '\r\n' : '\n';
  if (formatted !== null) return { kind: 'formatted', source: formatted.replaceAll('\n', ending), keptWide: false };
  const first = problems.find(({ message }) => message.startsWith('syntax error')) ?? problems[0];
  if (!first || first.message.startsWith('The compiler ran out')) return { kind: 'failed' };
  return { kind: 'syntax-error', line: first.line, message: first.message.replace(/^syntax error:? ?/, '') };
}

/** The compiler gives only where a problem starts. The mark covers the name or the string there, or one character. */
export function markOf({ line, column, message }: Problem, lines: readonly string[]) {
  const lineNumber = Math.min(line, lines.length);
  const text = lines[lineNumber - 1]!;
  const start = Math.max(0, Math.min(column, text.length) - 1);
  const length = /^(?:"[^"]*"|&?[\p{L}\p{Nd}_]+(?:\.[\p{L}\p{Nd}_]+)*)/u.exec(text.slice(start))?.[0].length ?? 1;
  const range = { startLineNumber: lineNumber, endLineNumber: lineNumber };
  return { ...range, startColumn: start + 1, endColumn: start + 1 + length, message };
}
