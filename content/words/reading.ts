/** Reads what a submission wrote. A state or message may hold any JSON, with any text in it. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { visibleText } from './visible-text.ts';

/** An own member by name; undefined if the value is not an object or lacks it. */
export const member = (value: unknown, name: string): unknown =>
  isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const numberIn = (value: unknown, name: string): number | null => {
  const found = member(value, name);
  return typeof found === 'number' ? found : null;
};

export const textIn = (value: unknown, name: string): string | null => {
  const found = member(value, name);
  return typeof found === 'string' ? found : null;
};

export const numbersIn = (value: unknown, name: string): readonly number[] | null => {
  const found = member(value, name);
  return Array.isArray(found) && found.every((one) => typeof one === 'number') ? found : null;
};

/** A fast path: nearly all text matches this, and there is a lot of it. */
const harmless = /^(?:[!-~](?:[ -~→]*[!-~])?)?$/;

/** A value in one line of at most `most` characters: text as it is, all else as JSON. */
export function inLine(value: unknown, most: number): string {
  if (value === undefined) return '–';
  if (typeof value === 'number') return clip(String(value), most);
  if (typeof value === 'string' && value.length <= most && harmless.test(value)) return value;
  // Cuts first, to avoid sanitising a megabyte for 40 characters.
  const text = (typeof value === 'string' ? value : (JSON.stringify(value) ?? '–')).slice(0, most * 4);
  return clip(visibleText(text).replace(/\s+/g, ' ').trim(), most);
}

/** Clips to at most `most` characters, ending in an ellipsis if the text was longer. */
export const clip = (text: string, most: number): string =>
  text.length <= most ? text : `${text.slice(0, most - 1).trimEnd()}…`.toWellFormed();

/** "0", "0 and 2", "0, 1 and 2". */
export const enumerated = (names: readonly (string | number)[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

export const capitalised = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

/** Whether two states have the same fields with the same values. */
export function sameState(one: TraceEvent['state'], other: TraceEvent['state']): boolean {
  const names = Object.keys(one);
  return names.length === Object.keys(other).length && names.every((name) => sameValue(one[name], other[name]));
}

/** Compares arrays and objects by their JSON. */
export const sameValue = (one: unknown, other: unknown): boolean =>
  one === other || (typeof one === 'object' && JSON.stringify(one) === JSON.stringify(other));
