import { expect, test } from 'vitest';
import { blockBytes, clearerOf } from './clearing.ts';

test('clearing finds a single byte anywhere in its range, and touches nothing outside', () => {
  const memory = new WebAssembly.Memory({ initial: 1, maximum: 2 });
  const clear = clearerOf(memory);
  const bytes = new Uint8Array(memory.buffer, 0, 4 * blockBytes);
  const kept = [];
  for (let at = 0; at < bytes.length; at++) {
    bytes[at] = 1;
    clear(blockBytes, 3 * blockBytes);
    if (bytes[at] === 1) kept.push(Math.floor(at / blockBytes));
    bytes[at] = 0;
  }
  expect(kept).toEqual([0, 3].flatMap((block) => Array<number>(blockBytes).fill(block)));
});
