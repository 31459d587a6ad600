/** A type error does not stop a suite, so the kit also gets values that JSON would turn into `{}` or `null`. */
import type { GroupIds } from '#contract/judge/suite-link.ts';
import { described } from '#grader/sim/described.ts';
import type { Groups } from '../../kit.d.ts';

/** An iterator may be endless. */
const iteratedMax = 10_000;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** A Map as an object, and a Set or an iterator as a list. Their members, and other values, stay as they are. */
function unpacked(value: unknown): unknown {
  if (!isObject(value) || Array.isArray(value)) return value;
  if (value instanceof Map)
    return Object.fromEntries(Array.from(value, ([key, item]) => [isObject(key) ? written(key) : key, item]));
  if (value instanceof Set) return [...value];
  return value instanceof Iterator ? (value as IteratorObject<unknown>).take(iteratedMax).toArray() : value;
}

/** A request as the judge can read it. */
export const sendable = (request: unknown): unknown =>
  isObject(request) && Object.values(request).some(isObject)
    ? JSON.parse(JSON.stringify(request, (_, value: unknown) => unpacked(value)))
    : request;

export const copiedGroups = (groups: GroupIds | undefined): Groups =>
  groups ? Object.fromEntries(Object.entries(groups).map(([name, ids]) => [name, ids.slice()])) : {};

/** The value's JSON, except that `undefined`, `NaN` and the like keep their names. */
export const written = (value: unknown): string => write(value, false, []);

/** Equal values have the same text, in whichever order an object, a Map or a Set has its members. */
export const keyText = (value: unknown): string => write(value, true, []);

function write(given: unknown, isSorted: boolean, holders: readonly unknown[]): string {
  if (typeof given === 'string') return JSON.stringify(given);
  if (typeof given === 'function') return described(given);
  if (!isObject(given) || given instanceof Error || given instanceof RegExp) return String(given);
  // A request and its reply hold each other.
  if (holders.includes(given)) return '…';
  const within = [...holders, given];
  const inner = (member: unknown): string => write(member, isSorted, within);
  if ('toJSON' in given && typeof given.toJSON === 'function') return inner(given.toJSON());
  const value = unpacked(given) as object;
  const isList = Array.isArray(value);
  const members = isList
    ? Array.from(value, inner)
    : Object.entries(value).map(([key, member]) => `${JSON.stringify(key)}:${inner(member)}`);
  if (isSorted && (!isList || given instanceof Set)) members.sort();
  return isList ? `[${members.join(',')}]` : `{${members.join(',')}}`;
}
