import { expect, test } from 'vitest';
import { isFilling } from '#server/summaries/installation/disk.ts';
import { fillingWords, freeWords, sizeWords } from './disk-words.ts';

const gigabyte = 1e9;
const disk = (free: number, total: number) => ({
  freeBytes: free * gigabyte,
  totalBytes: total * gigabyte,
  filling: isFilling(free * gigabyte, total * gigabyte),
});

test('an operator sees how much disk space is free', () => {
  expect(sizeWords(20_400_000)).toBe('20 MB');
  expect(sizeWords(1_240_000_000)).toBe('1.2 GB');
  expect(freeWords(disk(1200, 4000))).toBe('1,200 GB of 4,000 GB free');
  expect(fillingWords(disk(1.24, 50))).toBe('The disk is filling up: 1.2 GB of 50 GB free.');
  expect(fillingWords(disk(0, 50))).toBe('The disk is full.');
});

test('a disk counts as filling up with under 5 GB free, or under a tenth of a small disk', () => {
  expect(disk(4.9, 2000).filling).toBe(true);
  expect(disk(5.1, 2000).filling).toBe(false);
  expect(disk(1.9, 20).filling).toBe(true);
  expect(disk(2.1, 20).filling).toBe(false);
});
