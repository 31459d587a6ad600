/** Messages and saved states. The judge only carries them, so those of a hosted program stay its own text. */
import { depthMax, messageUnitsMax } from '#contract/folder/limits.ts';
import { parsedExactly } from '#contract/judge/long-integers.ts';
import { compacted, isPlain, Packed, Unread } from '#contract/judge/packed.ts';
import type { Json } from '../../kit.d.ts';
import { copyJson, readJson, type Sender } from './json.ts';

export type Carried = Json | Packed;

/** A broadcast sends one text to every peer, so its letters share that text and one scan. */
let lastPlain = '[]';

/** Throws `Misuse`. */
export function readCarried(raw: unknown, name: string, sender: Sender): Carried {
  if (!(raw instanceof Unread)) return readJson(raw, name, messageUnitsMax, sender);
  const { text } = raw;
  const isNested = text[0] === '{' || text[0] === '[';
  if (text === lastPlain) return new Packed(lastPlain);
  if (isNested && text.length <= messageUnitsMax && isPlain(text, depthMax)) return new Packed((lastPlain = text));
  const parsed = raw.parse(text);
  // An integer of this length would be refused as Infinity.
  const value = readJson(/\d{309}/.test(text) ? parsedExactly(text) : parsed, name, messageUnitsMax, sender);
  const packed = compacted(text);
  // A scalar stays a value if that loses nothing, so that a trace can tell when a save repeats the last one.
  const isScalar = value === null || typeof value !== 'object';
  return isScalar && JSON.stringify(value) === packed ? value : new Packed(packed);
}

export const copyCarried = (value: Carried): Carried => (value instanceof Packed ? value : copyJson(value));

/** For a trace. */
export const unpacked = (value: Carried): Json =>
  value instanceof Packed ? (parsedExactly(value.text) as Json) : value;
