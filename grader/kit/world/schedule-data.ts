/**
 * Reads a counterexample's schedule back from its data. The data comes from a user's file, so every field is checked
 * for type and range. Suites run in an isolate, which has no zod.
 */
import { grouped } from '#contract/text/counted.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { described } from '#grader/sim/described.ts';

/** The least and the greatest value allowed, both included. */
export type Range = readonly [least: number, most: number];

/** The range of a seed. */
export const uint32: Range = [0, 0xffff_ffff];

/** Throws the error that a user sees for data that cannot be replayed. `why` is a clause without a full stop. */
export function cannotReplay(why: string): never {
  throw new Error(`Cannot replay: ${why}.`);
}

/** Returns `items`, or refuses the schedule if there are more than `most`. `what` is their name, in the plural. */
export function atMost<T>(most: number, what: string, items: readonly T[]): readonly T[] {
  if (items.length <= most) return items;
  return cannotReplay(`the schedule has ${grouped(items.length)} ${what}, but the maximum is ${grouped(most)}`);
}

/** One entry of a schedule. Each method returns a checked field, or throws an error that names the entry and field. */
export class Entry {
  readonly kind: string;
  readonly data: Readonly<ScheduleEntry>;
  /** From 1. */
  readonly #position: number;

  constructor(data: ScheduleEntry, index: number) {
    if (typeof data?.kind !== 'string') cannotReplay(`entry ${index + 1} of the schedule has no kind`);
    this.kind = data.kind;
    this.data = data;
    this.#position = index + 1;
  }

  has(field: string): boolean {
    return this.data[field] !== undefined;
  }

  number(field: string, range: Range): number {
    const value = this.data[field];
    return isWithin(value, range) ? value : this.#expected(field, `a number ${fromTo(range)}`);
  }

  integer(field: string, range: Range): number {
    const value = this.data[field];
    return isIntegerWithin(value, range) ? value : this.#expected(field, `an integer ${fromTo(range)}`);
  }

  /** Returns a copy. `range` bounds each item, and `length` their number. */
  integers(field: string, range: Range, length: Range): number[] {
    const value = this.data[field];
    if (Array.isArray(value) && isWithin(value.length, length) && value.every((item) => isIntegerWithin(item, range)))
      return [...value];
    const count = length[0] === length[1] ? length[0] : `${length[0]} to ${grouped(length[1])}`;
    return this.refuse(`${field} must be a list of ${count} integers ${fromTo(range)}`);
  }

  boolean(field: string): boolean {
    const value = this.data[field];
    return typeof value === 'boolean' ? value : this.#expected(field, 'true or false');
  }

  text(field: string, lengthMax: number): string {
    const value = this.data[field];
    if (typeof value === 'string' && value.length <= lengthMax) return value;
    return this.#expected(field, `a string of at most ${grouped(lengthMax)} characters`);
  }

  oneOf<const Word extends string>(field: string, words: readonly Word[]): Word {
    return words.find((word) => word === this.data[field]) ?? this.#expected(field, `one of ${words.join(', ')}`);
  }

  /** For the `default` of a switch over kinds. */
  unexpected(): never {
    return this.refuse('this kata expects no entry of that kind here');
  }

  refuse(why: string): never {
    return cannotReplay(`in entry ${this.#position} of the schedule (${described(this.kind)}), ${why}`);
  }

  #expected(field: string, what: string): never {
    return this.refuse(`${field} must be ${what}, but is ${this.has(field) ? described(this.data[field]) : 'missing'}`);
  }
}

/** Whether the entries hold exactly this data. Ignores the order of fields, which a database may have changed. */
export const sameData = (entries: readonly Entry[], data: readonly ScheduleEntry[]): boolean =>
  entries.length === data.length && entries.every((entry, index) => canonical(entry.data) === canonical(data[index]!));

const canonical = (data: ScheduleEntry): string => JSON.stringify(data, Object.keys(data).sort());

const isWithin = (value: unknown, [least, most]: Range): value is number =>
  typeof value === 'number' && value >= least && value <= most;

const isIntegerWithin = (value: unknown, range: Range): value is number =>
  isWithin(value, range) && Number.isInteger(value);

const fromTo = ([least, most]: Range): string => `from ${grouped(least)} to ${grouped(most)}`;
