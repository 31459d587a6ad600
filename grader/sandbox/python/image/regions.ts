/** Finds the parts of the memory that an image must hold. Each job copies them, and so does each replayed life. */
import type { Region } from '../transport/image.ts';

export interface Heap {
  malloc(bytes: number): number;
  sbrk(more: 0): number;
}

/** V8 copies shared memory byte by byte, unless both sides are aligned alike. */
export const alignment = 64;

const blockBytes = 1_024;
/** What `malloc` keeps before each block. */
const headBytes = 4;

/**
 * Sealing leaves a third of the heap free, in hundreds of holes. This allocates them for good, so that no object ever
 * lies there, and returns them. The allocator reads only the first head in each.
 */
export function fillHoles(heap: Heap): Region[] {
  const end = heap.sbrk(0);
  const holes: Region[] = [];
  while (heap.sbrk(0) === end) {
    const at = heap.malloc(blockBytes - headBytes);
    const last = holes.at(-1);
    if (last && at === last.at + last.length + headBytes) last.length += blockBytes;
    else holes.push({ at, length: blockBytes - headBytes });
  }
  return holes;
}

/** Covers all the memory up to `end`, except for the gaps. */
export function regionsAround(gaps: readonly Region[], end: number): Region[] {
  const regions: Region[] = [];
  let at = 0;
  for (const gap of gaps.toSorted((one, other) => one.at - other.at)) {
    regions.push({ at, length: Math.ceil(gap.at / alignment) * alignment - at });
    at = Math.floor((gap.at + gap.length) / alignment) * alignment;
  }
  return [...regions, { at, length: end - at }];
}
