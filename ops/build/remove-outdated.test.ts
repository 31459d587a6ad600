import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { keepOnly } from './remove-outdated.ts';

test('a start removes an outdated toolchain, but neither its own nor one that is being built', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-outdated-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['outdated', 'own', 'unfinished']) mkdirSync(join(folder, name));
  for (const name of ['outdated', 'own']) utimesSync(join(folder, name), 0, 0);
  await keepOnly([join(folder, 'own')]);
  expect(readdirSync(folder)).toEqual(['own', 'unfinished']);
});
