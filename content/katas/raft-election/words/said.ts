import type { EventWords } from '#content/words/telling.ts';

/** Builds an event's words from its deed, its outcome, its label and its label on a phone. */
export const said = (deed: string, outcome = '', label: readonly string[] = [], brief = ''): EventWords => ({
  deed,
  outcome,
  label,
  brief,
});
