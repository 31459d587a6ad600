/**
 * Reads the fields of the learner's object straight from its life's memory, and so runs no Go at all. Package reflect
 * would change the life: it allocates, and each walk through a map draws from the life's random numbers.
 */
import { fieldLimits } from '#contract/judge/field-limits.ts';
import type { OwnField } from '#contract/judge/judge-session.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import { clipped, type Collection, collectionOf, compareValues, keyOf, withOverflow } from '../../hosted-values.ts';
import { Heap, type HeapPlace } from './heap.ts';
import { isNoise, Members } from './members.ts';
import { scalarAt } from './scalars.ts';

/** From wire/questions.go. */
export type FieldLayout = [namesAt: number, madeAt: number, enumeration: string, ...constants: string[]];

const { depthMax, entriesMax, entriesPerFieldMax } = fieldLimits;
/** Pointers and interfaces in a row. */
const hopsMax = 8;
/** Of the maps in one field. Beyond that, the keys that are shown need not be the least. */
const sortedKeysMax = 500;

const isReference = ({ type }: HeapPlace): boolean => type.kind === 'pointer' || type.kind === 'interface';
const bracketed = ({ kind }: Collection, parts: string[]): string =>
  kind === 'list' ? `[${parts.join(' ')}]` : `{${parts.join(' ')}}`;

/** What one field may still take. */
interface Budget {
  entries: number;
  keys: number;
  /** A key may point to a map, whose own keys would multiply the work. */
  isKey?: true;
}

const keyBudget = (): Budget => ({ entries: 8, keys: 0, isKey: true });

export class FieldReader {
  readonly #heap: Heap;
  readonly #members: Members;
  readonly #madeAt: number;
  readonly #enumeration: string;
  readonly #constants: string[];

  constructor([namesAt, madeAt, enumeration, ...constants]: FieldLayout) {
    this.#heap = new Heap(namesAt);
    this.#members = new Members(this.#heap);
    this.#madeAt = madeAt;
    this.#enumeration = enumeration;
    this.#constants = constants;
  }

  /** See `Channel.fields`. Undefined if the learner has written only a function, or the object is not a struct. */
  read(memory: Uint8Array, object: number): OwnField[] | undefined {
    this.#heap.open(memory);
    const node = this.#made(object);
    if (node?.type.kind !== 'struct') return undefined;
    const members = this.#members.of(node, node);
    const fields = members
      .slice(0, entriesMax)
      .map(([name, place]): OwnField => [
        clipped(name),
        this.#value(place, [node], { entries: entriesPerFieldMax, keys: sortedKeysMax }),
      ]);
    return withOverflow(fields, members.length > entriesMax);
  }

  #made(object: number): HeapPlace | undefined {
    const heap = this.#heap;
    const variable = heap.word(this.#madeAt) === 0 ? undefined : heap.targetOf(heap.held(this.#madeAt, false));
    if (variable?.type.kind !== 'slice') return this.#followed(variable);
    const { first, length } = heap.itemsOf(variable);
    const type = heap.elementOf(variable.type);
    return object < length ? this.#followed({ type, at: first + object * type.bytes }) : undefined;
  }

  /** Undefined for nil. It is still a reference if the chain is too long. */
  #followed(from: HeapPlace | undefined): HeapPlace | undefined {
    let place = from;
    for (let hops = 0; place && isReference(place) && hops < hopsMax; hops++) place = this.#heap.targetOf(place);
    return place;
  }

  /** `path` has the node, and the collections that hold this value. */
  #value(from: HeapPlace, path: readonly HeapPlace[], budget: Budget): OwnValue {
    const place = this.#followed(from);
    if (!place) return 'nil';
    const { type, at } = place;
    const { kind, name } = type;
    const isNil = (kind === 'map' || kind === 'chan' || kind === 'func') && this.#heap.word(at) === 0;
    if (isNil) return 'nil';
    if (isNoise(type)) return clipped(`<${name || kind}>`);
    const scalar = scalarAt(this.#heap, place);
    if (scalar !== undefined) return (name === this.#enumeration && this.#constants[Number(scalar)]) || scalar;
    if (name === 'sync.Map' || kind === 'unsafe' || kind === 'invalid') return { unreadable: 'hidden' };
    if (path.some((outer) => outer.type === type && outer.at === at)) return '...';
    if (isReference(place) || path.length > depthMax || (kind === 'map' && budget.isKey))
      return { unreadable: 'large' };
    const within = [...path, place];
    if (kind === 'struct') return this.#struct(place, within, budget);
    return kind === 'map' ? this.#map(place, within, budget) : this.#list(place, within, budget);
  }

  #struct(place: HeapPlace, path: readonly HeapPlace[], budget: Budget): OwnValue {
    const members = this.#members.of(place, path[0]!);
    const entries = members
      .slice(0, take(budget, members.length))
      .map(([name, member]): OwnField => [clipped(name), this.#value(member, path, budget)]);
    return collectionOf('object', place.type.name.replace(/^\w+\./, ''), entries, members.length - entries.length);
  }

  #list(place: HeapPlace, path: readonly HeapPlace[], budget: Budget): OwnValue {
    const { first, length } = this.#heap.itemsOf(place);
    const type = this.#heap.elementOf(place.type);
    const entries = Array.from({ length: take(budget, length) }, (_, index): OwnField => [
      '',
      this.#value({ type, at: first + index * type.bytes }, path, budget),
    ]);
    return collectionOf('list', '', entries, length - entries.length);
  }

  /** A map whose values are `struct{}` is a set. */
  #map(place: HeapPlace, path: readonly HeapPlace[], budget: Budget): OwnValue {
    const found = this.#heap.entriesOf(place, Math.max(budget.keys, Math.min(budget.entries, entriesMax)));
    budget.keys -= found.entries.length;
    const sorted = found.entries
      .map(([key, element]) => ({ key, element, written: this.#value(key, path, keyBudget()) }))
      .sort((one, other) => compareValues(one.written, other.written));
    const entries = sorted
      .slice(0, take(budget, sorted.length))
      .map(({ key, element, written }): OwnField =>
        found.isSet
          ? ['', this.#value(key, path, budget)]
          : [keyOf(written, bracketed), this.#value(element, path, budget)],
      );
    return collectionOf(found.isSet ? 'set' : 'map', '', entries, found.length - entries.length);
  }
}

/** How many of a collection's entries fit. */
function take(budget: Budget, wanted: number): number {
  const count = Math.min(wanted, entriesMax, budget.entries);
  budget.entries -= count;
  return count;
}
