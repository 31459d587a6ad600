/**
 * React's encoding lets a request name one value many times, so a small body can decode to a huge or circular one. A
 * schema would then check every mention.
 */
import { rosterLimit } from '#contract/access/body-limits.ts';

/** Whether `given`, written out in full, is more than any page may send. Stops looking once it is. */
export function isInflated(given: unknown): boolean {
  const values = [given];
  let characters = 0;
  for (const value of values) {
    if (typeof value === 'string') characters += value.length;
    else if (typeof value === 'object' && value !== null)
      for (const [key, inner] of Object.entries(value)) {
        characters += key.length;
        values.push(inner);
      }
    if (characters > rosterLimit.bytes || values.length > rosterLimit.values) return true;
  }
  return false;
}
