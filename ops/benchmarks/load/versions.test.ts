import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '#ops/build/root.ts';
import { findCommit } from './versions.ts';

test('--against accepts this commit and refuses an unknown one', ({ skip }) => {
  skip(!existsSync(join(root, '.git')), 'It needs a clone.');
  expect(findCommit('HEAD')).toMatch(/^[0-9a-f]{7,}$/);
  expect(() => findCommit('no-such-commit')).toThrow('give --against one from git log');
});
