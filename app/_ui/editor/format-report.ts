/** What the editor tells a learner who asked it to format. */
import type { Formatted } from '../../../content/source/format-source.ts';

export type FormatOutcome =
  | Formatted
  | { kind: 'formatting' }
  | { kind: 'unchanged' }
  /** The worker's script did not load. */
  | { kind: 'unavailable' };

export interface FormatReport {
  outcome: FormatOutcome;
  /** The report only holds while the editor contains this text. */
  source: string;
}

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
  }
}
