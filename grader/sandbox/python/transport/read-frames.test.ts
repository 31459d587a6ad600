import { expect, test } from 'vitest';
import { descriptionOf } from '../../../../contract/guest-protocol.ts';
import { randomOf } from '../../../sim/random.ts';
import { readFrames } from './read-frames.ts';

function read(bytes: Uint8Array) {
  // The bytes lie amid others, as they do in the interpreter's memory.
  const memory = new Uint8Array(bytes.length + 64).fill(0x4e);
  memory.set(bytes, 32);
  return readFrames({ bytes: memory, view: new DataView(memory.buffer) }, 32, bytes.length);
}

/** marshal.dumps([("send", -2, 1771000000000, 0.5, "é😀", None, True, [False]), (3.0, {...: "a set"})], 2) */
const written = Buffer.from(
  '5b020000002808000000750400000073656e6469feffffff6c03000000006ea62f710667000000000000e03f7506000000c3a9f09f98804e545b010000004628020000006700000000000008407b2e7505000000612073657430',
  'hex',
);

test('the judge reads what CPython writes', () => {
  const [plain, foreign] = read(written)!;
  expect(plain).toEqual(['send', -2, 1_771_000_000_000, 0.5, 'é😀', null, true, [false]]);
  expect(foreign!.map((value) => descriptionOf(value as symbol))).toEqual(['the float 3.0', 'a set']);
});

test('the judge refuses bytes that end early or go on', () => {
  for (let length = 0; length < written.length; length++) expect(read(written.subarray(0, length))).toBeUndefined();
  expect(read(Buffer.concat([written, Buffer.of(0x4e)]))).toBeUndefined();
});

test.each([
  ['a list of two billion items', '5bffffff7f'],
  ['a negative length', '5b0100000075ffffffff'],
  ['a number of two billion digits', '5b010000005b010000006c00000080'],
  ['lists within lists', `${'5b01000000'.repeat(10_000)}4e`],
  ['descriptions within descriptions', '7b2e'.repeat(10_000)],
  ['a frame that is no list', '5b010000004e'],
])('the judge refuses %s', (_, hex) => {
  expect(read(Buffer.from(hex, 'hex'))).toBeUndefined();
});

test('no damaged byte makes the reader throw', () => {
  const random = randomOf(38);
  for (let tries = 0; tries < 2_000; tries++) {
    const damaged = Buffer.from(written);
    for (let count = 0; count < 3; count++) damaged[random.between(0, damaged.length - 1)] = random.between(0, 255);
    expect(() => read(damaged)).not.toThrow();
  }
});
