/**
 * Reading what the guest hands out. Every value is hostile: a getter, a proxy, an array with holes or with two billion entries. Each is
 * read once, into primitives and arrays of the judge's own, and not looked at again.
 */
import { described } from '../sim/described.ts';
import type { Subject } from './subject.ts';

export { described };

/** What was read is not what the contract says. The message completes "…: " and names the part: "`vector` has 2 entries, not 3". */
export class Malformed extends Error {}

/** Entries beyond which an array that should be short is not even read. */
const longestRead = 4096;

type Anything = Record<PropertyKey, unknown>;

/** The parts of an object by name, each read once, in this order. `what` names the object in case it is none. */
export function readParts<Name extends string>(
  subject: Subject,
  what: string,
  value: unknown,
  names: readonly Name[],
): Record<Name, unknown> {
  if (value === null || (typeof value !== 'object' && typeof value !== 'function'))
    throw new Malformed(`${what} is ${described(value)}, not an object`);
  return subject.touch(() => {
    const parts = {} as Record<Name, unknown>;
    for (const name of names) parts[name] = (value as Anything)[name];
    return parts;
  });
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** A safe integer of at least 0; −0 counts as 0. */
export function readCount(what: string, value: unknown): number {
  if (isCount(value)) return value + 0;
  throw new Malformed(`${what} is ${described(value)}, not a non-negative integer`);
}

/** The entries of an array or typed array, unread themselves. More than `most` are not read at all. */
export function readList(subject: Subject, what: string, value: unknown, most: number): unknown[] {
  const listLike = subject.touch(() => Array.isArray(value) || ArrayBuffer.isView(value));
  if (!listLike) throw new Malformed(`${what} is ${described(value)}, not an array`);
  const length = subject.touch(() => (value as unknown as Anything)['length']);
  if (typeof length !== 'number' || !Number.isSafeInteger(length) || length < 0 || length > most)
    throw new Malformed(`${what} has ${described(length)} entries, but the maximum is ${most}`);
  return subject.touch(() => {
    const entries: unknown[] = [];
    for (let index = 0; index < length; index++) entries.push((value as Anything)[index]);
    return entries;
  });
}

/** An array of exactly `length` counts. */
export function readCounts(subject: Subject, what: string, value: unknown, length: number): number[] {
  const entries = readList(subject, what, value, longestRead);
  if (entries.length !== length) throw new Malformed(`${what} has ${entries.length} entries, not ${length}`);
  // Naming an entry costs more than reading it, so only a bad one gets a name.
  return entries.map((entry, index) => (isCount(entry) ? entry + 0 : readCount(`entry ${index} of ${what}`, entry)));
}
