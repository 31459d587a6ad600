/** The query string of a kata's page. No parameter starts an attempt by itself. */
import { type Mode, modes } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';

export interface Asked {
  /** The mode to offer first, if the URL names one. */
  mode: Mode | null;
  /** The language that the editor opens in if there is no draft yet. */
  language: Language | null;
  /** Whether to continue an expired attempt. */
  overtime: boolean;
}

type Query = Record<'start' | 'language' | 'about', string | string[] | undefined>;

/** `languages` are the kata's. Unknown values are ignored. */
export const readAsked = ({ start, language }: Partial<Query>, languages: readonly Language[]): Asked => ({
  mode: modes.find((mode) => mode === start) ?? null,
  language: languages.find((one) => one === language) ?? null,
  overtime: start === 'overtime',
});

/** Whether the start page replaces this attempt's workbench. A running clock and an exam always keep theirs. */
export function asksAbout(
  query: Partial<Query>,
  attempt: Pick<PageAttempt, 'mode' | 'state' | 'exam'> | null,
): boolean {
  if (attempt === null || attempt.exam) return false;
  if (attempt.mode !== 'practice' && attempt.state.kind !== 'ended') return false;
  return query.about !== undefined || modes.some((mode) => mode === query.start);
}
