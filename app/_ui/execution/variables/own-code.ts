import type { Language } from '#contract/language/languages.ts';

/** The source that an execution played. */
export interface OwnCode {
  language: Language;
  source: string;
}

/** A verdict's file may come from a language that the site neither colours nor runs, or lack its source. */
export type ShownCode = OwnCode | { language: null; source: string };
