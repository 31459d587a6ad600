import { afterEach, expect, test, vi } from 'vitest';
import { blockBytes, Snapshot } from './snapshot.ts';

afterEach(() => void vi.restoreAllMocks());

test.each([
  ['with', true],
  ['without', false],
])('restoring %s vector instructions undoes any byte in its range, and none outside', (_, hasVectors) => {
  vi.spyOn(WebAssembly, 'validate').mockReturnValue(hasVectors);
  const memory = new WebAssembly.Memory({ initial: 1, maximum: 2 });
  const bytes = Buffer.from(memory.buffer, 0, 6 * blockBytes);
  // The range has a full block, one of zeros, and two with a single byte at either end.
  for (let at = 0; at < blockBytes; at++) bytes[blockBytes + at] = at;
  bytes[3 * blockBytes] = 7;
  bytes[5 * blockBytes - 1] = 7;
  const original = Buffer.from(bytes);
  const restore = new Snapshot(memory).restorerOf(memory);

  const outcomes = Array.from(original, (byte, at) => {
    bytes.set(original);
    bytes[at] = byte ^ 1;
    return { noticed: restore(blockBytes, 5 * blockBytes), undone: bytes.equals(original) };
  });
  const inRange = Array.from(original, (_byte, at) => at >= blockBytes && at < 5 * blockBytes);
  expect(outcomes).toEqual(inRange.map((is) => ({ noticed: is, undone: is })));
});
