import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '#ops/build/root.ts';
import { findCommit } from './versions.ts';

test.runIf(existsSync(join(root, '.git')))('--against accepts this commit and refuses an unknown one', () => {
  expect(findCommit('HEAD')).toMatch(/^[0-9a-f]{7,}$/);
  expect(() => findCommit('no-such-commit')).toThrow('give --against one from git log');
});
