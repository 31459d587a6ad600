import { expect, test } from 'vitest';
import { isFilling } from '#server/installation/disk.ts';
import { fillingWords, freeWords, sizeWords } from './disk-words.ts';

const gigabyte = 1e9;
const disk = (free: number, total: number) => ({
  freeBytes: free * gigabyte,
  totalBytes: total * gigabyte,
  filling: isFilling(free * gigabyte, total * gigabyte),
});

test('an operator reads how much room there is', () => {
  expect(sizeWords(20_400_000)).toBe('20 MB');
  expect(sizeWords(1_240_000_000)).toBe('1.2 GB');
  expect(freeWords(disk(1200, 4000))).toBe('1,200 GB of 4,000 GB free');
  expect(fillingWords(disk(1.24, 50))).toBe('The disk is filling up: 1.2 GB of 50 GB free.');
  expect(fillingWords(disk(0, 50))).toBe('The disk is full.');
});

test('a disk is filling up below 5 GB, or a tenth of a small one', () => {
  expect(disk(4.9, 2000).filling).toBe(true);
  expect(disk(5.1, 2000).filling).toBe(false);
  expect(disk(1.9, 20).filling).toBe(true);
  expect(disk(2.1, 20).filling).toBe(false);
});
