/** Messages and saved states. The judge only carries them, so those of a hosted program stay its own text. */
import { depthMax, messageUnitsMax } from '#contract/folder/limits.ts';
import { parsedExactly } from '#contract/judge/long-integers.ts';
import { compacted, isPlain, Packed, Unread } from '#contract/judge/packed.ts';
import type { Json } from '../../kit.d.ts';
import { copyJson, readWeighed, type Sender, type Weighed } from './json.ts';

export type Carried = Json | Packed;

/** A broadcast sends one text to every peer, so its letters share that text and one scan. */
let lastPlain = '[]';

/** Throws `Misuse`. */
export function readCarried(raw: unknown, name: string, sender: Sender): Weighed<Carried> {
  if (!(raw instanceof Unread)) return readWeighed(raw, name, messageUnitsMax, sender);
  const { text } = raw;
  const isNested = text[0] === '{' || text[0] === '[';
  if (text === lastPlain) return weighed(lastPlain);
  if (isNested && text.length <= messageUnitsMax && isPlain(text, depthMax)) return weighed((lastPlain = text));
  const parsed = raw.parse(text);
  // An integer of this length would be refused as Infinity.
  const read = readWeighed(/\d{309}/.test(text) ? parsedExactly(text) : parsed, name, messageUnitsMax, sender);
  const packed = compacted(text);
  // A scalar stays a value if that loses nothing, so that a trace can tell when a save repeats the last one.
  const isScalar = read.value === null || typeof read.value !== 'object';
  return isScalar && JSON.stringify(read.value) === packed ? read : weighed(packed);
}

const weighed = (text: string): Weighed<Packed> => ({ value: new Packed(text), bytes: text.length });

/** V8 needs two bytes for each character of a string that has any beyond Latin-1. */
const textBytes = (text: string): number => (/[\u0100-\uffff]/.test(text) ? 2 : 1) * text.length;

/** A JavaScript program's value as text. It arrives as a value again. */
class Stringified extends Packed {}

/** Text costs more CPU time than a value, but it is smaller, and its size is known. */
export function asText(value: Carried): Weighed<Carried> {
  if (value instanceof Packed) return { value, bytes: textBytes(value.text) };
  const text = JSON.stringify(value);
  const isScalar = value === null || typeof value !== 'object';
  return { value: isScalar ? value : new Stringified(text), bytes: textBytes(text) };
}

export function copyCarried(value: Carried): Carried {
  if (!(value instanceof Packed)) return copyJson(value);
  return value instanceof Stringified ? (JSON.parse(value.text) as Json) : value;
}

/** For a trace. */
export const unpacked = (value: Carried): Json =>
  value instanceof Packed ? (parsedExactly(value.text) as Json) : value;
