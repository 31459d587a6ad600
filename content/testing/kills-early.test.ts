import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFiles } from '../kata-files/suite-files.ts';
import { killsEarly } from './kills-early.ts';
import { mutantOf } from './mutants.ts';

const kata = suiteFiles().find(({ slug }) => slug === 'raft-election')!;
const mutant = await mutantOf(kata.slug, 'vote-forgotten-at-restart');

test('a mutant counts as caught early only if its own rule catches it', async () => {
  expect(await killsEarly(kata, mutant, 1)).toBe(true);
  const { killedBy } = await mutantOf(kata.slug, 'heartbeats-100-ms-apart');
  expect(await killsEarly(kata, { ...mutant, killedBy }, 1)).toBe(false);
});

test('a correct solution never counts as caught early', async () => {
  const source = readFileSync(join(import.meta.dirname, '../katas/raft-election/solutions/plain.js'), 'utf8');
  expect(await killsEarly(kata, { ...mutant, source }, 1)).toBe(false);
});
