/** Marks a built file, so that damage to it is our failure and never looks like the learner's crash. */
import { crc32 } from 'node:zlib';

/** In a WebAssembly module, this begins a section without a name, which holds the four bytes of the sum. */
const head = [0, 5, 0];
const sumBytes = 4;

export function withChecksum(bytes: Uint8Array): Buffer {
  const marked = Buffer.concat([bytes, Buffer.from(head), Buffer.alloc(sumBytes)]);
  marked.writeUInt32LE(crc32(marked.subarray(0, -sumBytes)), marked.length - sumBytes);
  return marked;
}

export const isIntact = (marked: Buffer): boolean =>
  marked.length > sumBytes && marked.readUInt32LE(marked.length - sumBytes) === crc32(marked.subarray(0, -sumBytes));
