import { findKata } from '../catalogue.ts';
import type { LineLimit } from '../kata.ts';

/** Null if the kata limits no function's length. */
export const lineLimitOf = (kata: string): LineLimit | null => findKata(kata)?.lineLimit ?? null;
