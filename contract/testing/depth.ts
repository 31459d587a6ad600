/**
 * How deep the tests go. CI proves each thing once. `npm run test:full` sets `TEST_DEPTH=full`, and also plays
 * the sweeps: further seeds, and every case of a kind.
 */
export const isFull: boolean = process.env.TEST_DEPTH === 'full';

/** One value for CI, and another for `npm run test:full`. */
export const byDepth = <T>(usual: T, full: T): T => (isFull ? full : usual);

/** Every case at full depth, and otherwise the named ones. */
export function sample<T>(cases: readonly T[], names: readonly string[], nameOf: (one: T) => string = String): T[] {
  requireKnown(names, cases.map(nameOf));
  return cases.filter((one) => isFull || names.includes(nameOf(one)));
}

/** Every case at full depth, and otherwise all but the named ones. A new case therefore runs in CI. */
export function except<T>(cases: readonly T[], names: readonly string[], nameOf: (one: T) => string = String): T[] {
  requireKnown(names, cases.map(nameOf));
  return cases.filter((one) => isFull || !names.includes(nameOf(one)));
}

/** Otherwise renaming a case could change what CI proves, and nobody would notice. */
function requireKnown(names: readonly string[], known: readonly string[]): void {
  const unknown = names.filter((name) => !known.includes(name));
  if (unknown.length > 0) throw new Error(`No case is called ${unknown.join(' or ')}. Correct the name.`);
}
