/** What the editor tells a learner who asked it to format. */
import type { Formatted } from '#content/source/format-source.ts';
import type { Hindrance } from './inspector.ts';

export type FormatOutcome =
  | Formatted
  | { kind: 'formatting' }
  | { kind: 'unchanged' }
  /** The worker's script did not load. */
  | { kind: 'unavailable' }
  /** The server has the formatter, and gave no answer. */
  | { kind: 'hindered'; reason: Hindrance }
  /** The learner went on working before the answer came. */
  | { kind: 'overtaken' };

export interface FormatReport {
  outcome: FormatOutcome;
  /** The report only holds while the editor contains this text. */
  source: string;
}

const hindrances: Record<Hindrance, string> = {
  offline: 'the formatter runs on the server. Check your connection and try again.',
  busy: 'the server is busy. Try again in a moment.',
  'no-worker': 'the server’s compiler isn’t running. Try again later.',
  failed: 'something went wrong on our side. Try again in a moment.',
  'signed-out': 'you’re signed out. Sign in from another tab, then try again here.',
  'too-large': 'your code is over the submission limit.',
};

export function describeFormat(outcome: FormatOutcome): { words: string; problem: boolean } {
  const said = (words: string) => ({ words, problem: false });
  const problem = (words: string) => ({ words, problem: true });
  switch (outcome.kind) {
    case 'formatting':
      return said('Formatting…');
    case 'formatted':
      return said(
        outcome.keptWide ? 'Formatted. The handler keeps 120 columns, so its line count stays the same.' : 'Formatted.',
      );
    case 'unchanged':
      return said('Your code is already formatted.');
    case 'syntax-error':
      return problem(`Can’t format: fix the syntax error on line ${outcome.line} first. ${outcome.message}`);
    case 'failed':
      return problem('The formatter can’t handle this code. You can still submit it.');
    case 'unavailable':
      return problem('Couldn’t load the formatter. Check your connection and try again.');
    case 'hindered':
      return problem(`Can’t format: ${hindrances[outcome.reason]}`);
    case 'overtaken':
      return problem('Not formatted, because you typed or moved the caret meanwhile. Try again.');
  }
}
