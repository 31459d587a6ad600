/** Makes a submission's text safe to store and show. */

/**
 * Returns well-formed Unicode without U+0000, so that PostgreSQL's jsonb accepts it. Cuts the text after `unitsMax`
 * UTF-16 units.
 */
export const wellFormed = (text: string, unitsMax: number): string =>
  (text.length > unitsMax ? `${text.slice(0, unitsMax)}…` : text).toWellFormed().replaceAll('\u0000', '\ufffd');

/** As `wellFormed`, and also makes control characters and bidirectional overrides visible and harmless. */
export const printable = (text: string, unitsMax: number): string =>
  wellFormed(text, unitsMax)
    // eslint-disable-next-line no-control-regex -- control characters are what this is about
    .replace(/[\u0001-\u0008\u000b-\u001f]/g, (control) => String.fromCharCode(0x2400 + control.charCodeAt(0)))
    .replace(/[\u007f-\u009f\u200e\u200f\u061c\u202a-\u202e\u2066-\u2069]/g, '\ufffd');

/** What somebody wrote, as one harmless line. */
export const printableLine = (text: string, unitsMax = 2_000): string =>
  printable(text, unitsMax).replaceAll('\n', ' ');

/**
 * Values nested deeper than this are dropped. Ours are ten deep, but a submission's could overflow any reader's stack.
 */
const depthMax = 100;

/** Applies `wellFormed` to every string and key of a JSON value, and limits its depth. A sound value is not copied. */
export function wellFormedJson<T>(value: T, unitsMax = 4_000): T {
  return isSound(value, 0) ? value : (walk(value, 0) as T);

  function isSound(one: unknown, depth: number): boolean {
    if (typeof one === 'string') return one.length <= unitsMax && one.toWellFormed() === one && !one.includes('\u0000');
    if (typeof one !== 'object' || one === null) return true;
    if (depth === depthMax) return false;
    if (Array.isArray(one)) return one.every((inner) => isSound(inner, depth + 1));
    for (const key in one) if (!isSound(key, depth) || !isSound(one[key as keyof object], depth + 1)) return false;
    return true;
  }

  function walk(one: unknown, depth: number): unknown {
    if (typeof one === 'string') return wellFormed(one, unitsMax);
    if (typeof one !== 'object' || one === null) return one;
    if (depth === depthMax) return '…';
    if (Array.isArray(one)) return one.map((inner) => walk(inner, depth + 1));
    return Object.fromEntries(
      Object.entries(one).map(([key, inner]) => [wellFormed(key, unitsMax), walk(inner, depth + 1)]),
    );
  }
}
