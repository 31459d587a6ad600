/** What a message or a saved state costs of a budget. */
import { Packed } from '#contract/judge/packed.ts';
import type { Carried } from './carried.ts';

/** The length of its JSON in UTF-8. */
export function bytesIn(value: Carried): number {
  const text = value instanceof Packed ? value.text : JSON.stringify(value);
  let bytes = text.length;
  // Each half of a surrogate pair takes two bytes.
  for (const [unit] of text.matchAll(/[\u0080-\uffff]/g)) bytes += /[\u0080-\u07ff\ud800-\udfff]/.test(unit) ? 1 : 2;
  return bytes;
}
