/**
 * A copy of a memory, to which others are restored. Restoring reads every byte, so it takes no program's word for what
 * has changed. But it writes only the blocks that differ, which are few, and so spares the processor's caches.
 * JavaScript cannot compare that fast, so the loop is a tiny WebAssembly module.
 */
import { leb } from '../leb.ts';

/** Returns whether anything differed. Both addresses are multiples of `blockBytes`, and `from` is the smaller. */
export type Restore = (from: number, to: number) => boolean;

export const pageBytes = 65_536;
export const blockBytes = 256;
const vectorBytes = 16;
const offsets = Array.from({ length: blockBytes / vectorBytes }, (_, index) => index * vectorBytes);

// The function's locals. `mark` is the address of the block's mark in the copy, which is 0 if the block is all zeros.
const from = [0x20, 0];
const to = [0x20, 1];
const mark = [0x20, 2];

const own = (offset: number): number[] => [...from, 0xfd, 0x00, 4, ...leb(offset)]; // v128.load
const copied = (offset: number): number[] => [...from, 0xfd, 0x00, 0x44, 1, ...leb(offset)]; // the same, in memory 1
const difference = (offset: number): number[] => [...own(offset), ...copied(offset), 0xfd, 0x51]; // v128.xor
const zeros = (): number[] => [0x41, 0, 0xfd, 0x11]; // i32x4.splat

type Vector = (offset: number) => number[];

/** Overwrites the block with `right` if any bit of `wrong` is set. */
const mend = (wrong: Vector, right: Vector): number[] =>
  [
    offsets.flatMap((offset) => (offset === 0 ? wrong(0) : [...wrong(offset), 0xfd, 0x50])), // v128.or
    [0xfd, 0x53, 0x04, 0x40], // if v128.any_true
    offsets.flatMap((offset) => [...from, ...right(offset), 0xfd, 0x0b, 4, ...leb(offset)]), // v128.store
    [0x41, 1, 0x21, 3], // differed = 1
    [0x0b], // end
  ].flat();

const code = [
  [1, 1, 0x7f], // the local `differed`
  [0x03, 0x40], // loop
  [...mark, 0x2d, 0x40, 1, 0, 0x04, 0x40], // if the mark is set
  mend(difference, copied),
  [0x05], // else
  mend(own, zeros),
  [0x0b], // end
  [...mark, 0x41, 1, 0x6a, 0x21, 2], // mark += 1
  [...from, 0x41, ...leb(blockBytes), 0x6a, 0x22, 0], // from += blockBytes
  [...to, 0x49, 0x0d, 0], // br_if from < to
  [0x0b], // end
  [0x20, 3, 0x0b], // return differed
].flat();

const sized = (bytes: number[]): number[] => [...leb(bytes.length), ...bytes];
const name = (text: string): number[] => sized(Array.from(text, (letter) => letter.charCodeAt(0)));
const section = (id: number, ...entries: number[][]): number[] => [id, ...sized([entries.length, ...entries.flat()])];
const memoryImport = (field: string): number[] => [...name('go'), ...name(field), 2, 0, 0];

const bytes = Uint8Array.from([
  0,
  0x61,
  0x73,
  0x6d,
  1,
  0,
  0,
  0,
  ...section(1, [0x60, 3, 0x7f, 0x7f, 0x7f, 1, 0x7f]), // the type (i32, i32, i32) → i32
  ...section(2, memoryImport('memory'), memoryImport('copy')),
  ...section(3, [0]), // the function
  ...section(7, [...name('restore'), 0, 0]), // its export
  ...section(10, sized(code)),
]);

export class Snapshot {
  /** In bytes. */
  readonly size: number;
  /** The bytes, and then a mark per block. No program's instance imports it. */
  readonly #copy: WebAssembly.Memory;
  /** A virtual machine's processor may lack the vector instructions. */
  readonly #module = WebAssembly.validate(bytes) ? new WebAssembly.Module(bytes) : undefined;

  constructor({ buffer }: WebAssembly.Memory) {
    this.size = buffer.byteLength;
    const blocks = this.size / blockBytes;
    this.#copy = new WebAssembly.Memory({ initial: Math.ceil((this.size + blocks) / pageBytes) });
    const halves = new Int32Array(buffer);
    new Int32Array(this.#copy.buffer).set(halves);
    const marks = new Uint8Array(this.#copy.buffer, this.size);
    for (let block = 0; block < blocks; block++) if (!isZero(halves, block)) marks[block] = 1;
  }

  /** The memory must be at least as large as the snapshot. */
  restorerOf(memory: WebAssembly.Memory): Restore {
    const copy = this.#copy;
    if (!this.#module) return (start, end) => restorePlainly(memory, copy, start, end);
    const { exports } = new WebAssembly.Instance(this.#module, { go: { memory, copy } });
    const restore = exports['restore'] as (from: number, to: number, mark: number) => number;
    return (start, end) => restore(start, end, this.size + start / blockBytes) === 1;
  }
}

function isZero(halves: Int32Array, block: number): boolean {
  for (let at = (block * blockBytes) / 4, end = at + blockBytes / 4; at < end; at++) if (halves[at] !== 0) return false;
  return true;
}

function restorePlainly(memory: WebAssembly.Memory, copy: WebAssembly.Memory, start: number, end: number): boolean {
  const is = new Int32Array(memory.buffer, start, (end - start) / 4);
  const was = new Int32Array(copy.buffer, start, is.length);
  let same = 0;
  while (same < is.length && is[same] === was[same]) same++;
  is.set(was);
  return same < is.length;
}
