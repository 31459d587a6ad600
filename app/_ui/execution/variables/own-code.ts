import type { Language } from '#contract/language/languages.ts';

/** The source that an execution played. */
export interface OwnCode {
  language: Language;
  source: string;
}
