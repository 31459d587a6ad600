import { globSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { failedAt } from '#contract/testing/verdicts.ts';
import { noteEdit } from './last-edit.ts';

const note = (home: string, source: string, held: number, file = 'node.ts') =>
  noteEdit(file, { kata: 'raft-election', source }, failedAt(held, ['a']), home);

test('grade compares a file with its own last version, however often it is graded', async () => {
  using home = mkdtempDisposableSync(join(tmpdir(), 'graded '));
  expect(await note(home.path, 'first', 0)).toEqual([]);
  expect(await note(home.path, 'other', 2, 'other.ts')).toEqual([]);
  expect(await note(home.path, 'second', 1)).toEqual([{ kind: 'gained', what: 'Calm' }]);
  expect(await note(home.path, 'second', 1)).toEqual([{ kind: 'gained', what: 'Calm' }]);
  expect(await note(home.path, 'third', 0)).toEqual([{ kind: 'lost', what: 'Calm' }]);
});

test('grade replaces a damaged note', async () => {
  using home = mkdtempDisposableSync(join(tmpdir(), 'graded '));
  await note(home.path, 'first', 0);
  writeFileSync(globSync(join(home.path, '.data-graded/*'))[0]!, '{');
  expect(await note(home.path, 'second', 1)).toEqual([]);
  expect(await note(home.path, 'third', 2)).toEqual([{ kind: 'gained', what: 'Crashes' }]);
});

test('grade does without a note that it cannot write', async () => {
  using home = mkdtempDisposableSync(join(tmpdir(), 'graded '));
  writeFileSync(join(home.path, '.data-graded'), 'not a folder');
  expect(await note(home.path, 'first', 0)).toEqual([]);
});
