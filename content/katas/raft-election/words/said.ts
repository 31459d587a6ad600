import type { EventWords } from '../../../words/telling.ts';

/** What happened, what came of it, the label in the picture, the label on a phone. */
export const said = (deed: string, outcome = '', label: readonly string[] = [], brief = ''): EventWords => ({
  deed,
  outcome,
  label,
  brief,
});
