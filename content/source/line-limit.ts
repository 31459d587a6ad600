import type { Language } from '#contract/language/languages.ts';
import type { LineLimit } from '../kata-definition/kata.ts';

const spellings: Partial<Record<Language, (name: string) => string>> = {
  python: (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
  go: (name) => name.replace(/^[a-z]/, (letter) => letter.toUpperCase()),
};

/** The limited function's name in a language: `handlePayment` is `handle_payment` in Python and `HandlePayment` in Go. */
export const limitedFunctionIn = (language: Language, limit: LineLimit): string =>
  spellings[language]?.(limit.function) ?? limit.function;
