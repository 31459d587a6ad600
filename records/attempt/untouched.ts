import type { KataTexts } from '../../content/kata-files/read-kata.ts';
import type { Mode } from '../../contract/attempt.ts';
import { type Language } from '../../contract/languages.ts';

/** What an editor begins with where nobody has written anything: from memory the signatures alone, else the starter. */
export const untouched = (mode: Mode, texts: KataTexts): Partial<Record<Language, string>> =>
  mode === 'from-memory' ? texts.signatures : texts.starters;
