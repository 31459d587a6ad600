import { findKata } from '../catalogue.ts';

/** A limit on one function's length. The contract states it, the judge enforces it and the editor shows it. */
export interface LineLimit {
  function: string;
  /** The function must have fewer lines than this, as line-count.ts counts them. */
  under: number;
}

/** Null if the kata limits no function's length. */
export const lineLimitOf = (kata: string): LineLimit | null => findKata(kata)?.lineLimit ?? null;
