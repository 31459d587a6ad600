/**
 * Sets memory to zero, but writes only the blocks that are not zero already. Half of a Go instance's memory is never
 * used, and writing it for every life would also empty the processor's caches. JavaScript cannot read that fast, so the
 * loop is a tiny WebAssembly module.
 */
import { leb } from '../leb.ts';

/** Both addresses are multiples of `blockBytes`, and `from` is the smaller. */
export type Clear = (from: number, to: number) => void;

export const blockBytes = 1_024;
const vectorBytes = 16;

const from = [0x20, 0]; // local.get 0
const to = [0x20, 1]; // local.get 1
const block = [0x41, ...leb(blockBytes)]; // i32.const
const load = (offset: number): number[] => [...from, 0xfd, 0x00, 4, ...leb(offset)]; // v128.load
const or = [0xfd, 0x50]; // v128.or

const loop = [
  [0x03, 0x40], // loop
  load(0),
  ...Array.from({ length: blockBytes / vectorBytes - 1 }, (_, at) => [...load((at + 1) * vectorBytes), ...or]),
  [0xfd, 0x53, 0x04, 0x40], // if v128.any_true
  [...from, 0x41, 0, ...block, 0xfc, 0x0b, 0], // memory.fill
  [0x0b], // end
  [...from, ...block, 0x6a, 0x22, 0], // from += block
  [...to, 0x49, 0x0d, 0], // br_if from < to
  [0x0b], // end
].flat();

const sized = (bytes: number[]): number[] => [...leb(bytes.length), ...bytes];
const name = (text: string): number[] => sized(Array.from(text, (letter) => letter.charCodeAt(0)));
const sectionOfOne = (id: number, entry: number[]): number[] => [id, ...sized([1, ...entry])];

const bytes = Uint8Array.from([
  ...[0, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
  ...sectionOfOne(1, [0x60, 2, 0x7f, 0x7f, 0]), // the type (i32, i32) → nothing
  ...sectionOfOne(2, [...name('go'), ...name('memory'), 2, 0, 0]), // the import
  ...sectionOfOne(3, [0]), // the function
  ...sectionOfOne(7, [...name('clear'), 0, 0]), // its export
  ...sectionOfOne(10, sized([0, ...loop, 0x0b])), // its code
]);

/** A virtual machine's processor may lack the vector instructions. */
const module = WebAssembly.validate(bytes) ? new WebAssembly.Module(bytes) : undefined;

export function clearerOf(memory: WebAssembly.Memory): Clear {
  if (!module) return (start, end) => void new Uint8Array(memory.buffer).fill(0, start, end);
  return new WebAssembly.Instance(module, { go: { memory } }).exports['clear'] as Clear;
}
