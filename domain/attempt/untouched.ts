import type { KataTexts } from '#content/kata-files/read-kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';

/** An editor's text before anyone has typed: only the signatures from memory, and the starter otherwise. */
export const untouched = (mode: Mode, texts: KataTexts): Partial<Record<Language, string>> =>
  mode === 'from-memory' ? texts.signatures : texts.starters;
