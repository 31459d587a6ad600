/**
 * How deep the tests go. `npm test` proves each thing once. `npm run test:full` sets `TEST_DEPTH=full`, and also plays
 * the sweeps: further seeds, and every case of a kind.
 */
export const isFull: boolean = process.env.TEST_DEPTH === 'full';

/** One value for `npm test`, and another for `npm run test:full`. */
export const byDepth = <T>(quick: T, full: T): T => (isFull ? full : quick);

/**
 * Every case at full depth, and otherwise the named ones. An unknown name throws, so that renaming a case cannot empty
 * the sample unnoticed.
 */
export function sample<T>(cases: readonly T[], names: readonly string[], nameOf: (one: T) => string = String): T[] {
  const unknown = names.filter((name) => !cases.some((one) => nameOf(one) === name));
  if (unknown.length > 0)
    throw new Error(`The sample names no existing case: ${unknown.join(', ')}. Correct the name.`);
  return cases.filter((one) => isFull || names.includes(nameOf(one)));
}
