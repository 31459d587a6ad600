/** The first and last paragraphs of a result, as a person reads them in a terminal. */
import { type Paint, painter, shown } from '../grade/paint.ts';
import type { Judged, Outcome, Result } from './outcome.ts';

interface Words {
  passed: string;
  failed: string;
  /** Paragraphs, each a list of lines. */
  details: string[][];
}

const rowsMax = 40;

/** The whole result, without a newline at its end. */
export function outcomeText(result: Result<Judged>, words: Words, colours: boolean): string {
  const paint = painter(colours);
  const { kata, server, violations } = result;
  const paragraphs = [
    [headline(result, words, paint), ...violations.map(({ message }) => `  ${shown(message)}`)],
    ...words.details,
    [paint('dim', server ? `${kata} · ${server.name} ${shown(server.version)} · run without a sandbox` : kata)],
  ];
  return paragraphs.map((lines) => lines.join('\n')).join('\n\n');
}

function headline(outcome: Outcome, words: Words, paint: Paint): string {
  const line = 'line' in outcome && outcome.line ? ` at line ${outcome.line}` : '';
  switch (outcome.kind) {
    case 'passed':
      return `${paint('green', '● Passed')}: ${words.passed}`;
    case 'failed':
      return `${paint('red', '○ Failed')}: ${words.failed}`;
    case 'crashed':
      return `${paint('red', '○ Crashed')}${line}, on ${outcome.node}: ${shown(outcome.error)}`;
    case 'exhausted':
      return `${paint('yellow', '○ Stopped')}: ${outcome.message}`;
    case 'rejected':
      return `${paint('red', '○ Not run')}${line}${outcome.column ? `, column ${outcome.column}` : ''}: ${shown(outcome.message)}`;
    case 'internal-error':
      return `${paint('yellow', '○ Internal error')}: the run failed, not your solution. ${shown(outcome.message)}`;
  }
}

export const cut = (rows: string[]): string[] =>
  rows.length > rowsMax ? [...rows.slice(0, rowsMax), `  … and ${rows.length - rowsMax} more; --json has all.`] : rows;
