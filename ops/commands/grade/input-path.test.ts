import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { root } from '#ops/build/root.ts';
import { inputPath } from './input-path.ts';
import { readSource } from './read-source.ts';

const folder = join(root, 'content/katas/logical-clocks');
beforeEach(() => void vi.spyOn(process, 'cwd').mockReturnValue(folder));
afterEach(() => void vi.restoreAllMocks());

test('a command reads a file from the user’s folder, or else from the clone', async () => {
  expect(await readSource('content/katas/logical-clocks/starter.js')).toBe(await readSource('starter.js'));
});

test('the user’s folder wins if both have the path, or neither', () => {
  for (const path of ['.', 'missing.js']) expect(inputPath(path)).toBe(join(folder, path));
});
