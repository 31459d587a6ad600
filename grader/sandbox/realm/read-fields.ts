/// <reference lib="esnext.error" />
/**
 * Reads the fields of the program's objects for the viewer: see `Program.fieldsOf`. It uses only descriptors and this
 * realm's frozen intrinsics, so none of the program's code runs, unless there is a proxy.
 */
import { fieldLimits } from '#contract/judge/field-limits.ts';
import type { OwnField } from '#contract/judge/judge-session.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import { beginningOf, formatQuietly, isTypedArray, mapSize, setSize, typedArrayLength } from './format-value.ts';
import { type Shape, shapeOf } from './shapes.ts';

type Collection = Extract<OwnValue, { entries: unknown }>;
/** A property's descriptor, or a collection's entry in that form. Undefined for a hole. */
type Found = PropertyDescriptor | undefined;

const { depthMax, entriesMax, entriesPerFieldMax, textUnitsMax } = fieldLimits;
/** The engine lists all of an object's keys or none. An object with more is listed once, and is `large` from then on. */
const keysMax = 2_000;
/** Keys and entries that one execution may look at: a fraction of a second's worth. */
const workMax = 1_000_000;

const large = { unreadable: 'large' } as const;
const hidden = { unreadable: 'hidden' } as const;

const isObject = (value: unknown): value is object => Object(value) === value;

/** It serves one execution, so what it remembers is the same in a warm isolate as in a fresh one. */
export class FieldReader {
  readonly #ownTextOf: (made: object) => string;
  readonly #shapes = new Map<object | null, Shape>();
  readonly #parts = new WeakMap<object, Set<unknown>>();
  readonly #giants = new WeakSet<object>();
  readonly #work = { done: 0 };
  #handed: Set<unknown>[] = [];
  /** The holder, and the collections around the value that is being read. */
  #above: object[] = [];
  #entriesLeft = 0;

  /** See `shapeOf`. */
  constructor(ownTextOf: (made: object) => string) {
    this.#ownTextOf = ownTextOf;
  }

  fieldsOf(holder: object, handed: readonly object[]): OwnField[] {
    this.#handed = handed.map((one) => this.#partsOf(one));
    this.#above = [holder];
    const properties = lengthOf(holder) === undefined && this.#propertiesOf(holder);
    if (!properties) return [['this', large]];
    const fields = properties.slice(0, entriesMax).map(([name, found]): OwnField => {
      this.#above = [holder];
      this.#entriesLeft = entriesPerFieldMax;
      return [beginningOf(name, textUnitsMax), this.#read(found)];
    });
    const unseen = this.#shapeOf(holder).privateNames.map((name): OwnField => [
      beginningOf(name, textUnitsMax),
      hidden,
    ]);
    const all = [...fields, ...unseen];
    return properties.length + unseen.length > entriesMax ? [...all.slice(0, entriesMax - 1), ['…', large]] : all;
  }

  #read(found: Found): OwnValue {
    if (found === undefined) return 'empty';
    if (!('value' in found)) return { unreadable: 'code' };
    const value: unknown = found.value;
    if (typeof value !== 'object' || value === null) return this.#textOf(value);
    if (this.#isHanded(value)) return '[environment]';
    if (this.#above.includes(value)) return '[circular]';
    if (this.#work.done > workMax) return large;
    if (Error.isError(value)) return this.#textOf(value);
    const { name, builtIn } = this.#shapeOf(value);
    if (builtIn === 'Date' || builtIn === 'RegExp') return name === builtIn ? this.#textOf(value) : hidden;
    if (builtIn !== undefined && builtIn !== 'Map' && builtIn !== 'Set') return `[${builtIn}]`;
    if (this.#above.length > depthMax) return large;
    this.#above.push(value);
    try {
      return this.#collectionOf(value);
    } catch {
      // It only claims to be a map or a set.
      return hidden;
    } finally {
      this.#above.pop();
    }
  }

  #collectionOf(value: object): OwnValue {
    const { name, builtIn, privateNames } = this.#shapeOf(value);
    if (builtIn === 'Map') {
      const entries = Map.prototype.entries.call(value);
      return this.#taken('map', mapSize.call(value) as number, () => {
        const [key, one] = entries.next().value as [unknown, unknown];
        return [this.#keyOf(key), this.#read({ value: one })];
      });
    }
    if (builtIn === 'Set') {
      const members = Set.prototype.values.call(value);
      return this.#taken('set', setSize.call(value) as number, () => ['', this.#read({ value: members.next().value })]);
    }
    const length = lengthOf(value);
    if (length !== undefined && !isIndexedById(value, length))
      return this.#taken('list', length, (index) => ['', this.#read(Reflect.getOwnPropertyDescriptor(value, index))]);
    const properties = this.#propertiesOf(value);
    if (!properties) return large;
    const object = this.#taken('object', properties.length + privateNames.length, (index) => {
      const [key, found] = properties[index] ?? [privateNames[index - properties.length]!];
      return [beginningOf(key, textUnitsMax), found ? this.#read(found) : hidden];
    });
    return name === '' ? object : { ...object, name };
  }

  #taken(kind: Collection['kind'], size: number, entryAt: (index: number) => OwnField): Collection {
    const entries: OwnField[] = [];
    while (entries.length < Math.min(size, entriesMax) && this.#entriesLeft-- > 0)
      entries.push(entryAt(entries.length));
    this.#work.done += entries.length;
    return size > entries.length ? { kind, entries, more: size - entries.length } : { kind, entries };
  }

  /** Its own enumerable properties, without those that lead to the holder or the judge. Undefined if there are too many. */
  #propertiesOf(value: object): [string, PropertyDescriptor][] | undefined {
    if (this.#giants.has(value)) return undefined;
    const keys = Object.keys(value);
    this.#work.done += keys.length;
    if (keys.length > keysMax) return void this.#giants.add(value);
    return keys
      .map((key): [string, PropertyDescriptor] => [key, Reflect.getOwnPropertyDescriptor(value, key)!])
      .filter(([, found]) => found.value !== this.#above[0] && !this.#isHanded(found.value));
  }

  #textOf(value: unknown): string {
    if (typeof value === 'string') return JSON.stringify(beginningOf(value, textUnitsMax));
    if (typeof value === 'boolean' || (typeof value === 'number' && value !== 0)) return String(value);
    return formatQuietly(value, textUnitsMax, this.#work);
  }

  #keyOf(key: unknown): string {
    return typeof key === 'object' && key !== null ? `${this.#shapeOf(key).name} {…}`.trim() : this.#textOf(key);
  }

  #shapeOf(value: object): Shape {
    const prototype = Reflect.getPrototypeOf(value);
    if (!this.#shapes.has(prototype)) this.#shapes.set(prototype, shapeOf(prototype, this.#ownTextOf));
    return this.#shapes.get(prototype)!;
  }

  #isHanded(value: unknown): boolean {
    return isObject(value) && this.#handed.some((parts) => parts.has(value));
  }

  /** The object, its members and theirs. A program may have added to one that is not frozen, so this goes no deeper. */
  #partsOf(handed: object): Set<unknown> {
    const membersOf = (part: unknown): unknown[] =>
      isObject(part) && lengthOf(part) === undefined
        ? Object.keys(part).map((key) => Reflect.getOwnPropertyDescriptor(part, key)!.value)
        : [];
    if (!this.#parts.has(handed))
      this.#parts.set(handed, new Set([handed, ...membersOf(handed).flatMap((part) => [part, ...membersOf(part)])]));
    return this.#parts.get(handed)!;
  }
}

/** For an array, a typed array or a boxed string, whose keys must never be listed: there may be billions. */
function lengthOf(value: object): number | undefined {
  if (isTypedArray(value)) return typedArrayLength.call(value) as number;
  const found = Reflect.getOwnPropertyDescriptor(value, 'length');
  return typeof value === 'object' && found && !found.enumerable && typeof found.value === 'number'
    ? found.value
    : undefined;
}

/** With `next[peer] = …` and ids such as 101, an array's first entries are all holes. */
const isIndexedById = (list: object, length: number): boolean =>
  length > entriesMax && length <= keysMax && !Object.hasOwn(list, 1);
