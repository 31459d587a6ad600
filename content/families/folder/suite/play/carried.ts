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
  const value = readJson(raw.parse(text), name, messageUnitsMax, sender);
  // A scalar stays a value if that loses nothing, so that a trace can tell when a save repeats the last one.
  const isKept = typeof value === 'number' ? `${value}` === text.trim() : value === null || typeof value !== 'object';
  return isKept ? value : new Packed(compacted(text));
}

export const copyCarried = (value: Carried): Carried => (value instanceof Packed ? value : copyJson(value));

/** For a trace. */
export const unpacked = (value: Carried): Json =>
  value instanceof Packed ? (parsedExactly(value.text) as Json) : value;
