/** Reads the fields of a node's messages, disk and state, which are hostile. `what` names the field in a `Misuse`. */
import { described } from '#grader/sim/described.ts';
import { Misuse } from '#grader/sim/misuse.ts';

/** Reads a term, id or index. Throws `Misuse` unless it is a safe integer of at least 0. */
export function count(raw: unknown, what: string): number {
  if (!isCount(raw)) throw new Misuse(`${what} is ${described(raw)}, not a non-negative integer.`);
  return raw;
}

export const isCount = (raw: unknown): raw is number =>
  typeof raw === 'number' && Number.isSafeInteger(raw) && raw >= 0;

export function truth(raw: unknown, what: string): boolean {
  if (typeof raw !== 'boolean') throw new Misuse(`${what} is ${described(raw)}, not a boolean.`);
  return raw;
}

export function length(raw: unknown, what: string): number {
  if (!Array.isArray(raw)) throw new Misuse(`${what} is ${described(raw)}, not an array.`);
  // A proxy passes as an array, and its length may be anything, such as an object whose value changes with each
  // comparison.
  const size: unknown = raw.length;
  return isCount(size) ? size : count(size, `length of the ${what}`);
}

/** A value for the trace: plain values as they are, others described in words. */
export function printable(raw: unknown): string | number | boolean | null {
  if (typeof raw === 'string') return raw.slice(0, 24);
  return raw === null || typeof raw === 'boolean' || Number.isFinite(raw) ? (raw as number) : described(raw);
}

/** `touch` blames the program for everything thrown inside it, so this returns our own `Misuse` as a value. */
export function orMisuse<T>(read: () => T): T | Misuse {
  try {
    return read();
  } catch (thrown) {
    if (thrown instanceof Misuse) return thrown;
    throw thrown;
  }
}
