/// <reference lib="esnext.error" />
/**
 * Formats values for a run's console. The text is readable and bounded, and formatting never throws. It shows getters
 * without calling them, and survives hostile proxies.
 */
import { namesByPrototype } from './errors.ts';

const depthMax = 4;
const entriesMax = 100;
const unitsMax = 16_384;

/** Formats one value for a person to read. Strings are bare at the top level, and quoted when nested. */
export function formatValue(value: unknown): string {
  if (typeof value === 'string') return value;
  const budget = { units: unitsMax, keys: 0, quiet: false };
  return clip(
    survive(() => format(value, 0, [], budget)),
    unitsMax,
  );
}

/**
 * Like `formatValue`, but undetectable: none of the program's code runs unless there is a proxy, and nothing changes,
 * not even an error's stack, which the engine builds on first read. Adds its cost to `work`.
 */
export function formatQuietly(value: unknown, units: number, work: { done: number }): string {
  const budget = { units, keys: 0, quiet: true };
  const text = typeof value === 'string' ? beginningOf(value, units) : survive(() => format(value, 0, [], budget));
  work.done += text.length + budget.keys;
  return clip(text, units);
}

interface Budget {
  /** UTF-16 units that may still be spent. */
  units: number;
  /** Properties that were listed. */
  keys: number;
  /** See `formatQuietly`. */
  quiet: boolean;
}

function format(value: unknown, depth: number, above: readonly object[], budget: Budget): string {
  const text = formatFreely(value, depth, above, budget);
  budget.units -= text.length;
  return text;
}

function formatFreely(value: unknown, depth: number, above: readonly object[], budget: Budget): string {
  if (typeof value === 'string') return quote(budget.quiet ? beginningOf(value, 1_000) : clip(value, 1_000));
  if (typeof value === 'bigint')
    return isGiant(value) ? '[bigint of more than 10,000 bits]' : `${clip(formatBigint(value), 1_000)}n`;
  if (Object.is(value, -0)) return '-0';
  if (typeof value === 'function') return `[function ${ownName(value) || '(anonymous)'}]`;
  if (typeof value !== 'object' || value === null) return beginningOf(String(value), 1_000);
  if (above.includes(value)) return '[circular]';
  if (Error.isError(value)) return budget.quiet ? headline(value) : survive(() => String(Reflect.get(value, 'stack')));
  const kind = kindOf(value);
  if (kind === 'Date') return Number.isNaN(dateValue(value)) ? 'Invalid Date' : Date.prototype.toISOString.call(value);
  if (kind === 'RegExp') return survive(() => `/${String(patternSource.call(value))}/${flagsOf(value)}`);
  if (depth >= depthMax || budget.units <= 0) return kind === 'Array' ? '[…]' : `${kind} {…}`;
  const inside = [...above, value];
  const show = (one: unknown): string => survive(() => format(one, depth + 1, inside, budget));

  // Do not go by the name: the program may call its own class Array.
  if (Array.isArray(value)) return list('[', arrayEntries(value as unknown[], show), ']');
  if (isTypedArray(value))
    return `${kind} ${list('[', arrayEntries(value as unknown as unknown[], show, typedArrayLength.call(value) as number), ']')}`;
  if (isMap(value))
    return `Map(${sizeOf(value)}) ${list(
      '{',
      taken(mapEntries(value), ([key, one]) => `${show(key)} => ${show(one)}`, sizeOf(value)),
      '}',
    )}`;
  if (isSet(value))
    return `Set(${sizeOf(value)}) ${list('{', taken(Set.prototype.values.call(value), show, sizeOf(value)), '}')}`;
  const body = list('{', properties(value, show, budget), '}');
  return kind === 'Object' ? body : `${kind} ${body}`;
}

const list = (open: string, parts: readonly string[], close: string): string =>
  parts.length === 0 ? open + close : open === '[' ? `[${parts.join(', ')}]` : `{ ${parts.join(', ')} }`;

function arrayEntries(array: readonly unknown[], show: (one: unknown) => string, length = array.length): string[] {
  const shown: string[] = [];
  for (let index = 0; index < length && index < entriesMax; index += 1) {
    const property = Reflect.getOwnPropertyDescriptor(array, index);
    shown.push(property ? describeProperty(property, show) : 'empty');
  }
  if (length > entriesMax) shown.push(`… ${length - entriesMax} more`);
  return shown;
}

function properties(value: object, show: (one: unknown) => string, budget: Budget): string[] {
  const keys = Reflect.ownKeys(value);
  budget.keys += keys.length;
  const shown: string[] = [];
  for (const key of keys.slice(0, entriesMax)) {
    const property = Reflect.getOwnPropertyDescriptor(value, key);
    if (!property?.enumerable) continue;
    const name =
      typeof key === 'symbol' ? `[${String(key)}]` : /^[A-Za-z_$][\w$]*$/.test(key) ? key : quote(clip(key, 100));
    shown.push(`${name}: ${describeProperty(property, show)}`);
  }
  if (keys.length > entriesMax) shown.push(`… ${keys.length - entriesMax} more`);
  return shown;
}

const describeProperty = (property: PropertyDescriptor, show: (one: unknown) => string): string =>
  'value' in property ? show(property.value) : property.get ? '[getter]' : '[setter]';

function taken<T>(entries: Iterable<T>, show: (one: T) => string, size: number): string[] {
  const shown: string[] = [];
  for (const entry of entries) {
    if (shown.length === entriesMax) return [...shown, `… ${size - entriesMax} more`];
    shown.push(show(entry));
  }
  return shown;
}

/** An error without its stack: its class or own name, and its own message if it has one. */
function headline(error: object): string {
  const own = (key: string): string => {
    const value = Reflect.getOwnPropertyDescriptor(error, key)?.value as unknown;
    return typeof value === 'string' ? beginningOf(value, 500) : '';
  };
  const kind = kindOf(error);
  const name = own('name') || errorNames.get(Reflect.getPrototypeOf(error)) || (kind === 'Object' ? 'Error' : kind);
  return own('message') === '' ? name : `${name}: ${own('message')}`;
}

/** An object's class name: the own `name` of its prototype's constructor, read as data. */
function kindOf(value: object): string {
  if (Array.isArray(value)) return 'Array';
  const prototype = Reflect.getPrototypeOf(value);
  if (prototype === Object.prototype) return 'Object';
  if (prototype === null) return '[no prototype]';
  if (!Number.isNaN(dateValue(value)) || prototype === Date.prototype) return 'Date';
  const constructor = Reflect.getOwnPropertyDescriptor(prototype, 'constructor')?.value as unknown;
  return (typeof constructor === 'function' && ownName(constructor)) || 'Object';
}

const ownName = (named: object): string => {
  const name = Reflect.getOwnPropertyDescriptor(named, 'name')?.value as unknown;
  return typeof name === 'string' ? beginningOf(name, 60) : '';
};

/** Brand checks by internal slot: built-in getters throw for anything else. */
const holds = (check: () => unknown): boolean => {
  try {
    check();
    return true;
  } catch {
    return false;
  }
};
const getterOf = (holder: object, key: PropertyKey) => Object.getOwnPropertyDescriptor(holder, key)!.get!;
export const mapSize = getterOf(Map.prototype, 'size');
export const setSize = getterOf(Set.prototype, 'size');
const sizeOf = (value: object): number => (holds(() => mapSize.call(value)) ? mapSize : setSize).call(value) as number;
const patternSource = getterOf(RegExp.prototype, 'source');
/** The engine's own getters, because a pattern may override them. */
const patternFlags = [
  ['d', 'hasIndices'],
  ['g', 'global'],
  ['i', 'ignoreCase'],
  ['m', 'multiline'],
  ['s', 'dotAll'],
  ['u', 'unicode'],
  ['v', 'unicodeSets'],
  ['y', 'sticky'],
].map(([flag, name]) => ({ flag, isSet: getterOf(RegExp.prototype, name!) }));
const flagsOf = (pattern: object): string =>
  patternFlags.map(({ flag, isSet }) => (isSet.call(pattern) ? flag : '')).join('');
export const typedArrayLength = getterOf(Object.getPrototypeOf(Int8Array.prototype) as object, 'length');
const typedArrayTag = getterOf(Object.getPrototypeOf(Int8Array.prototype) as object, Symbol.toStringTag);
const isMap = (value: object): value is Map<unknown, unknown> => holds(() => mapSize.call(value));
const isSet = (value: object): value is Set<unknown> => holds(() => setSize.call(value));
export const isTypedArray = (value: object): boolean => typedArrayTag.call(value) !== undefined;
const mapEntries = (map: Map<unknown, unknown>): Iterable<[unknown, unknown]> =>
  Map.prototype.entries.call(map) as Iterable<[unknown, unknown]>;
const dateValue = (value: object): number => {
  try {
    return Date.prototype.getTime.call(value);
  } catch {
    return NaN;
  }
};

const isGiant = (value: bigint): boolean => value >= 1n << 10_000n || value <= -(1n << 10_000n);
/** Large numbers in hexadecimal: printing them in decimal takes quadratic time. */
const formatBigint = (value: bigint): string =>
  value > -(1n << 256n) && value < 1n << 256n ? value.toString() : `0x${value.toString(16)}`;

/** The names of the built-in errors. */
const errorNames = namesByPrototype();
const quote = (text: string): string => JSON.stringify(text);
/** Slicing a concatenated string makes the engine flatten all of it, so a giant one is shown only by its length. */
export const beginningOf = (text: string, units: number): string =>
  text.length > 100_000 ? `[text of ${text.length} characters]` : clip(text, units);
const clip = (text: string, units: number): string => (text.length > units ? `${text.slice(0, units)}…` : text);

function survive(make: () => string): string {
  try {
    return make();
  } catch {
    return '[unreadable]';
  }
}
