import { expect, test } from 'vitest';
import { fillHoles, regionsAround } from './regions.ts';

test('an image leaves out the heap’s holes, but no byte that lies between two of them', () => {
  const free = [10_008, 11_032, 12_072, 2_008];
  const heap = { malloc: () => free.shift()!, sbrk: () => (free.length > 0 ? 20_000 : 24_096) };
  const holes = fillHoles(heap);
  expect(holes).toEqual([
    { at: 10_008, length: 2_044 },
    { at: 12_072, length: 1_020 },
    { at: 2_008, length: 1_020 },
  ]);
  expect(regionsAround(holes, heap.sbrk()).map(({ at, length }) => [at, at + length])).toEqual([
    [0, 2_048],
    [3_008, 10_048],
    [12_032, 12_096],
    [13_056, 24_096],
  ]);
});
