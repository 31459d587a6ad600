import type { Language } from '#contract/language/languages.ts';
import { findKata } from '../catalogue.ts';
import type { LineLimit } from '../kata-definition/kata.ts';

/** Null if the kata limits no function's length. */
export const lineLimitOf = (kata: string): LineLimit | null => findKata(kata)?.lineLimit ?? null;

const spellings: Partial<Record<Language, (name: string) => string>> = {
  python: (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
  go: (name) => name.replace(/^[a-z]/, (letter) => letter.toUpperCase()),
};

/** The limited function's name in a language: `handlePayment` is `handle_payment` in Python and `HandlePayment` in Go. */
export const limitedFunctionIn = (language: Language, limit: LineLimit): string =>
  spellings[language]?.(limit.function) ?? limit.function;
