/**
 * Frames in Go's memory, as wire/ reads and writes them. A value is a slot of 8 bytes: a number as it is, and anything
 * else as a NaN with a tag in its upper half. The lower half then holds a truth value, a word's index, a list's length
 * or a text's. A list's values follow it, and so do a text's bytes, padded to whole slots.
 */
import { foreignValue, type Frame, type Value } from '#contract/judge/program-protocol.ts';
import { readText, writeText } from './utf8.ts';

const [nullTag, boolTag, wordTag, textTag, listTag, foreignTag] = [0, 1, 2, 3, 4, 5].map(
  (tag) => 0x7ff9_0000 + tag,
) as [number, number, number, number, number, number];
const depthMax = 8;

export interface Views {
  bytes: Uint8Array;
  halves: Int32Array;
  slots: Float64Array;
}

export const viewsOf = (buffer: ArrayBufferLike): Views => ({
  bytes: new Uint8Array(buffer),
  halves: new Int32Array(buffer),
  slots: new Float64Array(buffer),
});

/** Holds one event or answer, until the program asks for it. */
export class Writer {
  /** In slots. */
  size = 0;
  #views = viewsOf(new ArrayBuffer(4_096));
  readonly #words = new Map<string, number>();
  /** Looking up a longer text would only cost its hash. */
  #wordLengthMax = 0;

  learn(words: readonly string[]): void {
    words.forEach((word, index) => this.#words.set(word, index));
    this.#wordLengthMax = Math.max(0, ...words.map(({ length }) => length));
  }

  hold(values: Frame): number {
    this.size = 0;
    for (let index = 0; index < values.length; index++) this.#put(values[index]!);
    return this.size;
  }

  copyTo({ halves }: Views, address: number): void {
    const from = this.#views.halves;
    for (let index = 0, to = address >>> 2, end = 2 * this.size; index < end; index++)
      halves[to + index] = from[index]!;
  }

  #put(value: Value): void {
    this.#makeRoom(1);
    if (typeof value === 'number') this.#views.slots[this.size++] = value;
    else if (typeof value === 'string') this.#putText(value);
    else if (typeof value === 'boolean') this.#tag(boolTag, value ? 1 : 0);
    else if (typeof value !== 'object' || value === null) this.#tag(nullTag, 0);
    else {
      this.#tag(listTag, value.length);
      for (let index = 0; index < value.length; index++) this.#put(value[index]!);
    }
  }

  #putText(text: string): void {
    const word = text.length <= this.#wordLengthMax ? this.#words.get(text) : undefined;
    if (word !== undefined) return this.#tag(wordTag, word);
    this.#makeRoom(2 + ((3 * text.length) >>> 3));
    const from = 8 * (this.size + 1);
    const length = writeText(this.#views.bytes, from, text) - from;
    this.#tag(textTag, length);
    this.size += (length + 7) >>> 3;
  }

  #tag(tag: number, payload: number): void {
    const { halves } = this.#views;
    halves[2 * this.size] = payload;
    halves[2 * this.size++ + 1] = tag;
  }

  #makeRoom(slots: number): void {
    if (this.size + slots <= this.#views.slots.length) return;
    const { bytes } = this.#views;
    this.#views = viewsOf(new ArrayBuffer(16 * (this.size + slots)));
    this.#views.bytes.set(bytes);
  }
}

/** Only our own Go code writes frames, but it shares its memory with the learner's. */
export class Reader {
  words: readonly string[] = [];
  #at = 0;
  #end = 0;

  read(views: Views, address: number, slots: number): Frame {
    this.#at = address >>> 3;
    this.#end = Math.min(this.#at + slots, views.slots.length);
    const frame: Value[] = [];
    while (this.#at < this.#end) frame.push(this.#take(views, 0));
    return frame;
  }

  #take(views: Views, depth: number): Value {
    const at = this.#at++;
    const tag = views.halves[2 * at + 1]!;
    if (tag < nullTag || tag > foreignTag) return views.slots[at]!;
    const payload = views.halves[2 * at]! >>> 0;
    if (tag === wordTag) return this.words[payload] ?? null;
    if (tag === boolTag) return payload !== 0;
    if (tag === nullTag) return null;
    const slots = tag === listTag ? payload : Math.ceil(payload / 8);
    if (slots > this.#end - this.#at || depth > depthMax) throw new Error('Your program damaged its own memory.');
    if (tag === listTag) {
      const list: Value[] = [];
      while (list.length < payload && this.#at < this.#end) list.push(this.#take(views, depth + 1));
      return list;
    }
    const text = readText(views.bytes, 8 * this.#at, 8 * this.#at + payload);
    this.#at += slots;
    return tag === textTag ? text : foreignValue(text);
  }
}
