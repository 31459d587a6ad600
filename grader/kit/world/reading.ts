/**
 * Reads values from the program. Any of them may be hostile: a getter, a proxy, an array with holes or with two billion
 * entries. Each is read exactly once, into the judge's own primitives and arrays. These are hot paths, so they use
 * `try` instead of `Subject.touch`.
 */
import { described } from '#grader/sim/described.ts';
import type { Subject } from './subject.ts';

export { described };

/** A value violates the contract. The message completes "…: " and names the part: "`vector` has 2 entries, not 3". */
export class Malformed extends Error {}

/** An array that should be short is not read at all if it has more entries than this. */
const longestRead = 4096;

type Anything = Record<PropertyKey, unknown>;

/** Reads the named properties once each, in order. Throws `Malformed`, naming `what`, if the value is not an object. */
export function readParts<Name extends string>(
  subject: Subject,
  what: string,
  value: unknown,
  names: readonly Name[],
): Record<Name, unknown> {
  if (value === null || (typeof value !== 'object' && typeof value !== 'function'))
    throw new Malformed(`${what} is ${described(value)}, not an object`);
  try {
    const parts = {} as Record<Name, unknown>;
    for (const name of names) parts[name] = (value as Anything)[name];
    return parts;
  } catch (thrown) {
    throw subject.crash(thrown);
  }
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** Reads a safe integer of at least 0, or throws `Malformed`. −0 counts as 0. */
export function readCount(what: string, value: unknown): number {
  if (isCount(value)) return value + 0;
  throw new Malformed(`${what} is ${described(value)}, not a non-negative integer`);
}

/**
 * Copies an array or typed array without inspecting its entries. Throws `Malformed` for other values, or more than
 * `most` entries.
 */
export function readList(subject: Subject, what: string, value: unknown, most: number): unknown[] {
  let listLike: boolean;
  let length: unknown;
  try {
    listLike = Array.isArray(value) || ArrayBuffer.isView(value);
    if (listLike) length = (value as Anything)['length'];
  } catch (thrown) {
    throw subject.crash(thrown);
  }
  if (!listLike) throw new Malformed(`${what} is ${described(value)}, not an array`);
  if (typeof length !== 'number' || !Number.isSafeInteger(length) || length < 0 || length > most)
    throw new Malformed(`${what} has ${described(length)} entries, but the maximum is ${most}`);
  try {
    const entries: unknown[] = [];
    for (let index = 0; index < length; index++) entries.push((value as Anything)[index]);
    return entries;
  } catch (thrown) {
    throw subject.crash(thrown);
  }
}

/** Reads an array of exactly `length` counts, or throws `Malformed`. */
export function readCounts(subject: Subject, what: string, value: unknown, length: number): number[] {
  const entries = readList(subject, what, value, longestRead);
  if (entries.length !== length) throw new Malformed(`${what} has ${entries.length} entries, not ${length}`);
  // Naming an entry costs more than reading it, so only a bad one gets a name.
  return entries.map((entry, index) => (isCount(entry) ? entry + 0 : readCount(`entry ${index} of ${what}`, entry)));
}
