import { expect, test } from 'vitest';
import suite from '../katas/raft-election/suite/index.ts';
import { findKill } from './find-kill.ts';
import { killsEarly } from './known-kills.ts';
import { mutantOf } from './mutants.ts';
import { solutionsOf } from './solutions.ts';

const kata = 'raft-election';
const mutant = await mutantOf(kata, 'vote-forgotten-at-restart');
const index = (await findKill(mutant, { suite, schedules: 1_000 }))!;
const search = { suite, schedules: index + 1 };

test('a mutant counts as killed only if its own rule catches it', async () => {
  expect(await killsEarly(mutant, search, {})).toBe(true);
  const { killedBy } = await mutantOf(kata, 'heartbeats-100-ms-apart');
  expect(await killsEarly({ ...mutant, killedBy }, search, {})).toBe(false);
});

test('a correct solution never counts as killed, even where a kill is known', async () => {
  const { source } = solutionsOf(kata)[0]!;
  expect(await killsEarly({ ...mutant, source }, search, { [mutant.file]: index })).toBe(false);
});

test('a search that skips schedules finds the same kill', async () => {
  expect(index).toBeGreaterThan(1);
  for (const from of [index - 1, index]) expect(await findKill(mutant, { ...search, from })).toBe(index);
});

test('a schedule that the judge does not play kills nothing', async () => {
  expect(await killsEarly(mutant, { suite, schedules: index }, { [mutant.file]: index })).toBe(false);
});

test('a mutant dies although its known kill is outdated', async () => {
  expect(await killsEarly(mutant, search, { [mutant.file]: index + 1 })).toBe(true);
});
