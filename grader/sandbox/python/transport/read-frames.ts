/** Reads the calls that the interpreter wrote with `marshal`. The bytes are hostile, so every length is checked. */
import { foreignValue, type Frame, type Value } from '../../../../contract/guest-protocol.ts';
import { code } from './marshal-codes.ts';
import type { Memory } from './write-frame.ts';

const depthMax = 12;
/** Texts up to this many bytes are mostly the names of calls, so each is decoded once. */
const wordBytesMax = 20;

/** By a hash of length, first and last byte. */
const words: string[] = Array.from({ length: 256 }, () => '');
let bytes: Uint8Array;
let view: DataView;
let at = 0;
let end = 0;

/** Undefined unless the bytes from `start` on are exactly one list of frames. */
export function readFrames(memory: Memory, start: number, length: number): Frame[] | undefined {
  ({ bytes, view } = memory);
  at = start;
  end = start + length;
  if (start < 0 || end > bytes.length) return undefined;
  const frames = readValue(0);
  if (at !== end || !Array.isArray(frames)) return undefined;
  for (let index = 0; index < frames.length; index++) if (!Array.isArray(frames[index])) return undefined;
  return frames as Frame[];
}

function readValue(depth: number): Value | undefined {
  if (at >= end) return undefined;
  const kind = bytes[at++];
  if (kind === code.none) return null;
  if (kind === code.true) return true;
  if (kind === code.false) return false;
  if (kind === code.dict) return readDescription(depth);
  if (kind === code.float) return readFloat();
  if (at + 4 > end) return undefined;
  const number = view.getInt32(at, true);
  at += 4;
  if (kind === code.int) return number;
  if (kind === code.long) return readLong(number);
  if (number < 0 || number > end - at) return undefined;
  if (kind === code.text) return number <= wordBytesMax ? readWord(number) : readText(number);
  if ((kind !== code.tuple && kind !== code.list) || depth >= depthMax) return undefined;
  const list = new Array<Value>(number);
  for (let index = 0; index < number; index++) {
    const item = readValue(depth + 1);
    if (item === undefined) return undefined;
    list[index] = item;
  }
  return list;
}

/** JavaScript cannot tell 3.0 from 3, but the contracts do. */
function readFloat(): Value | undefined {
  if (at + 8 > end) return undefined;
  const value = view.getFloat64(at, true);
  at += 8;
  return Number.isInteger(value) ? foreignValue(`the float ${value.toFixed(1)}`) : value;
}

function readLong(signedDigits: number): number | undefined {
  const digits = Math.abs(signedDigits);
  if (2 * digits > end - at) return undefined;
  let value = 0;
  for (let digit = digits - 1; digit >= 0; digit--) value = value * 2 ** 15 + view.getUint16(at + 2 * digit, true);
  at += 2 * digits;
  return signedDigits < 0 ? -value : value;
}

/** `{...: "a set"}`, as runtime/values.py writes it. */
function readDescription(depth: number): Value | undefined {
  if (bytes[at++] !== code.ellipsis || depth >= depthMax) return undefined;
  const text = readValue(depth + 1);
  return typeof text === 'string' && bytes[at++] === code.dictEnd ? foreignValue(text) : undefined;
}

function readWord(length: number): string {
  const hash = (length * 29 + bytes[at]! * 7 + bytes[at + length - 1]!) & 255;
  const known = words[hash]!;
  if (known.length === length) {
    let same = 0;
    while (same < length && known.charCodeAt(same) === bytes[at + same]) same++;
    if (same === length) {
      at += length;
      return known;
    }
  }
  const text = readText(length);
  // As a property's name it is interned, and then compares with a literal by identity.
  if (/^[a-z_]+$/i.test(text)) words[hash] = Object.keys({ [text]: 0 })[0]!;
  return text;
}

/** Bytes that are not UTF-8 become some other text, and never an error. */
function readText(length: number): string {
  let text = '';
  for (const stop = at + length; at < stop;) {
    const first = bytes[at++]!;
    if (first < 0x80) {
      text += String.fromCharCode(first);
      continue;
    }
    let more = first < 0xe0 ? 1 : first < 0xf0 ? 2 : 3;
    let point = first & (0x3f >> more);
    for (; more > 0 && at < stop; more--) point = (point << 6) | (bytes[at++]! & 0x3f);
    text += String.fromCodePoint(Math.min(point, 0x10ffff));
  }
  return text;
}
