import { expect, test } from 'vitest';
import { isIntact, withChecksum } from './checksum.ts';

const marked = withChecksum(Buffer.from('0061736d01000000', 'hex'));

test('a WebAssembly module stays valid with its checksum', () => {
  expect([isIntact(marked), WebAssembly.validate(Uint8Array.from(marked))]).toEqual([true, true]);
});

test('the checksum detects any changed byte and any truncation', () => {
  for (let at = 0; at < marked.length; at++) {
    expect(isIntact(Buffer.from(marked.with(at, marked[at]! ^ 1)))).toBe(false);
    expect(isIntact(marked.subarray(0, at))).toBe(false);
  }
});
