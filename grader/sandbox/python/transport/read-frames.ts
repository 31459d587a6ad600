/**
 * Reads the interpreter's list of calls where it lies, which spares Python the work of serialising it. The memory is
 * hostile, so the reader follows only the exact types that a frame can carry, and only so far.
 */
import { foreignValue, type Frame, type Value } from '#contract/judge/program-protocol.ts';
import type { Addresses } from './image.ts';
import type { Memory } from './memory.ts';

/** Where CPython 3.14 keeps an object's parts on wasm32, in words from its start. */
const field = { type: 1, size: 2, listItems: 3, tupleItems: 4, digits: 3, state: 4, ascii: 5, wide: 7, slot: 2 };
const digitBase = 2 ** 30;
const isAscii = 1 << 6;

const depthMax = 12;
/** Values and characters, and more than any honest event has. Shared lists count each time, so they cannot multiply. */
const unitsMax = 2 ** 21;
/** Texts up to this length are mostly the names of calls, so each is decoded once. */
const nameLengthMax = 20;
/** Far below the number of arguments that a call can take. */
const oneCallLengthMax = 1_000;

/** By the low bits of the length, the first letter and the last. Two names with one place keep evicting each other. */
const names = new Array<string>(2 ** 12).fill('');
let memory: Memory;
let words: Int32Array;
let known: Addresses;
let unitsLeft = 0;
/** The latest long text of this reading. A broadcast passes one object in each of its calls. */
let lastTextAt = -1;
let lastText = '';

export function readFrames(from: Memory, addresses: Addresses): Frame[] | 'unreadable' | 'too-large' {
  ({ words } = memory = from);
  known = addresses;
  unitsLeft = unitsMax;
  lastTextAt = -1;
  const frames = readValue(known.calls, 0);
  if (!Array.isArray(frames)) return unitsLeft < 0 ? 'too-large' : 'unreadable';
  for (let index = 0; index < frames.length; index++) if (!Array.isArray(frames[index])) return 'unreadable';
  return frames as Frame[];
}

/** Takes `count` from what is left. A count from outside the memory is undefined, and does not fit. */
const fits = (count: number): boolean => count >= 0 && (unitsLeft -= count) >= 0;

function readValue(address: number, depth: number): Value | undefined {
  const at = address >>> 2;
  const type = words[at + field.type];
  if (type === known.int) return readInt(at);
  if (type === known.str) return readText(at);
  if (type === known.tuple) return readItems(at + field.tupleItems, words[at + field.size]!, depth);
  if (type === known.list) return readItems(words[at + field.listItems]! >>> 2, words[at + field.size]!, depth);
  if (address === known.none) return null;
  if (address === known.true || address === known.false) return address === known.true;
  if (type === known.float) return readFloat(at);
  return type === known.foreign ? readDescription(words[at + field.slot]! >>> 2) : undefined;
}

function readItems(first: number, count: number, depth: number): Value[] | undefined {
  if (depth >= depthMax || !fits(count)) return undefined;
  const items = new Array<Value>(count);
  for (let index = 0; index < count; index++) {
    const item = readValue(words[first + index]!, depth + 1);
    if (item === undefined) return undefined;
    items[index] = item;
  }
  return items;
}

/** In place of a size it has the number of digits, and below that 0 for positive, 1 for zero or 2 for negative. */
function readInt(at: number): number | undefined {
  const tag = words[at + field.size]!;
  const digits = tag >>> 3;
  if (digits > 1 && !fits(digits)) return undefined;
  let value = 0;
  for (let digit = digits - 1; digit >= 0; digit--) value = value * digitBase + (words[at + field.digits + digit] ?? 0);
  return (tag & 3) === 2 ? -value : value;
}

/** JavaScript cannot tell 3.0 from 3, but the contracts do. */
function readFloat(at: number): Value | undefined {
  if (at + field.slot + 2 > words.length) return undefined;
  const value = memory.view.getFloat64(4 * (at + field.slot), true);
  return Number.isInteger(value) ? foreignValue(`the float ${value.toFixed(1)}`) : value;
}

/** The slot of a `Foreign` from runtime/values.py. */
function readDescription(at: number): Value | undefined {
  const text = words[at + field.type] === known.str ? readText(at) : undefined;
  return text === undefined ? undefined : foreignValue(text);
}

function readText(at: number): string | undefined {
  const length = words[at + field.size]!;
  const state = words[at + field.state]!;
  if (!fits(length)) return undefined;
  if ((state & isAscii) === 0) return decode(4 * (at + field.wide), length, (state >>> 2) & 7);
  const start = 4 * (at + field.ascii);
  if (length <= nameLengthMax) return readName(start, length);
  if (at !== lastTextAt) lastText = decode(start, length, 1);
  lastTextAt = at;
  return lastText;
}

const isLetter = (byte: number): boolean => (byte | 0x20) >= 0x61 && (byte | 0x20) <= 0x7a;

function readName(start: number, length: number): string {
  const { bytes } = memory;
  const first = bytes[start]!;
  if (length === 1) return String.fromCharCode(first);
  const last = bytes[start + length - 1]!;
  // A number, a key or JSON seldom comes again.
  if (!isLetter(first) || !isLetter(last)) return decode(start, length, 1);
  const hash = ((length & 3) << 10) | ((first & 31) << 5) | (last & 31);
  const name = names[hash]!;
  if (name.length === length) {
    let same = 0;
    while (same < length && name.charCodeAt(same) === bytes[start + same]) same++;
    if (same === length) return name;
  }
  const text = decode(start, length, 1);
  // As a property's name it is interned, and then compares with a literal by identity.
  if (/^[a-z_]+$/i.test(text)) names[hash] = Object.keys({ [text]: 0 })[0]!;
  return text;
}

/** Each code point takes `width` bytes. Damaged bytes become some other text, and never an error. */
function decode(start: number, length: number, width: number): string {
  const { bytes } = memory;
  if (width === 1 && length <= oneCallLengthMax) {
    // One call makes a flat string, which `JSON.parse` needs anyway. A view of the bytes would be slower than this copy.
    const units = new Array<number>(length);
    for (let index = 0; index < length; index++) units[index] = bytes[start + index]! | 0;
    return String.fromCharCode.apply(null, units);
  }
  let text = '';
  if (width === 1) {
    for (let from = 0; from < length; from += oneCallLengthMax)
      text += decode(start + from, Math.min(oneCallLengthMax, length - from), 1);
    return text;
  }
  for (let index = 0, at = start; index < length; index++, at += width) {
    let point = bytes[at]! | (bytes[at + 1]! << 8);
    if (width > 2) point |= bytes[at + 2]! << 16;
    text += point > 0xffff ? String.fromCodePoint(Math.min(point, 0x10ffff)) : String.fromCharCode(point);
  }
  return text;
}
