/** Writes the judge's values in the format of Python's `marshal`, which the interpreter reads in C. */
import type { Value } from '#contract/judge/program-protocol.ts';
import type { Memory } from './memory.ts';

const code = {
  none: 0x4e,
  true: 0x54,
  false: 0x46,
  int: 0x69,
  long: 0x6c,
  float: 0x67,
  ascii: 0x61,
  text: 0x75,
  tuple: 0x28,
  list: 0x5b,
} as const;

/** Writes `(life, kind, clock, *the rest)` at `at`. `kind` stands for the event's name. Returns where it ends. */
export function writeFrame(memory: Memory, at: number, life: number, kind: Value, event: readonly Value[]): number {
  memory.bytes[at] = code.tuple;
  memory.view.setInt32(at + 1, event.length + 1, true);
  at = writeValue(memory, writeValue(memory, at + 5, life), kind);
  for (let index = 1; index < event.length; index++) at = writeValue(memory, at, event[index]!);
  return at;
}

/** Returns where the value ends. A whole number becomes an int. */
export function writeValue(memory: Memory, at: number, value: Value): number {
  const { bytes, view } = memory;
  if (typeof value === 'number') {
    if ((value | 0) === value) {
      bytes[at] = code.int;
      view.setInt32(at + 1, value, true);
      return at + 5;
    }
    if (Number.isSafeInteger(value)) return writeLong(memory, at, value);
    bytes[at] = code.float;
    view.setFloat64(at + 1, value, true);
    return at + 9;
  }
  if (typeof value === 'string') return writeText(memory, at, value);
  if (typeof value === 'object' && value !== null) {
    bytes[at] = code.list;
    view.setInt32(at + 1, value.length, true);
    at += 5;
    for (let index = 0; index < value.length; index++) at = writeValue(memory, at, value[index]!);
    return at;
  }
  bytes[at] = value === true ? code.true : value === false ? code.false : code.none;
  return at + 1;
}

/** In digits of 15 bits, the lowest first. */
function writeLong({ bytes, view }: Memory, at: number, value: number): number {
  let digits = 0;
  for (let rest = Math.abs(value); rest > 0; rest = Math.floor(rest / 2 ** 15))
    view.setUint16(at + 5 + 2 * digits++, rest & 0x7fff, true);
  bytes[at] = code.long;
  view.setInt32(at + 1, Math.sign(value) * digits, true);
  return at + 5 + 2 * digits;
}

/** V8 has many kinds of string, and a loop that has met them all would look the method up for each character. */
const { charCodeAt } = String.prototype;

/** UTF-8, in which a lone surrogate keeps its three bytes, as `marshal` expects. */
function writeText({ bytes, view }: Memory, at: number, text: string): number {
  let end = at + 5;
  const units = text.length;
  for (let index = 0; index < units; index++) {
    const unit = charCodeAt.call(text, index);
    if (unit < 0x80) {
      bytes[end++] = unit;
      continue;
    }
    const point = text.codePointAt(index)!;
    const more = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    if (more === 3) index++;
    bytes[end++] = ((0xff80 >> more) & 0xff) | (point >> (6 * more));
    for (let shift = 6 * (more - 1); shift >= 0; shift -= 6) bytes[end++] = 0x80 | ((point >> shift) & 0x3f);
  }
  const length = end - at - 5;
  bytes[at] = length === units ? code.ascii : code.text;
  view.setInt32(at + 1, length, true);
  return end;
}
