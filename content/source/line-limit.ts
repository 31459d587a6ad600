import type { Language } from '../../contract/languages.ts';
import { findKata } from '../catalogue.ts';
import type { LineLimit } from '../kata.ts';

/** Null if the kata limits no function's length. */
export const lineLimitOf = (kata: string): LineLimit | null => findKata(kata)?.lineLimit ?? null;

/** The limited function's name in a language. Python spells `handlePayment` as `handle_payment`. */
export const limitedFunctionIn = (language: Language, limit: LineLimit): string =>
  language === 'python' ? limit.function.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`) : limit.function;
