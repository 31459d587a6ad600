import { findKata } from '../../../content/catalogue.ts';

/** "only the Process class", for a pass that covered a part of its kata. Null for a whole one. */
export function partWords(kata: string, part: string | null): string | null {
  if (part === null) return null;
  const fromMemory = findKata(kata)?.fromMemory;
  return fromMemory?.part === part ? fromMemory.asks.replaceAll('`', '') : 'only a part of the kata';
}
