// @slow
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run, startedFolder } from '#ops/commands/working-folder/testing/commands.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { expect, test } from './harness/test.ts';

test('a kata’s page offers the learner’s own editor beside its languages', async ({ signedIn: page }) => {
  await page.goto('/katas/quorum-register');
  await page.getByText('Other modes and languages').click();
  await expect(page.getByText('in Java or Rust too: kata start quorum-register')).toBeVisible();
  await takeScreenshots(page, 'own-editor', expectAccessible);
  await page.getByRole('link', { name: 'your own editor' }).click();
  await expect(page.getByRole('heading', { name: 'Solve a kata' })).toBeVisible();
});

test('a learner steps through a verdict from their own machine', async ({ signedIn: page }) => {
  using folder = await startedFolder('quorum-register', 'typescript');
  await run(folder.path, ['grade']);
  const verdict = JSON.parse(await readFile(join(folder.path, 'verdict.json'), 'utf8'));

  const choose = async (content: unknown, encoding: BufferEncoding = 'utf8') => {
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Choose a file' }).press('Enter');
    const buffer = Buffer.from(`\uFEFF${JSON.stringify(content)}`, encoding);
    await (await chooser).setFiles({ name: 'verdict.json', mimeType: 'application/json', buffer });
  };
  await page.goto('/viewer');
  await choose({ name: 'something else' });
  await expect(page.getByText('This file is not a verdict.')).toBeVisible();
  await takeScreenshots(page, 'verdict-file-choice', expectAccessible);

  await choose({ ...verdict, language: 'rust' }, 'utf16le');
  await expect(page.getByRole('heading', { name: /A request was not answered in time/ })).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByRole('region', { name: 'Code at this event' })).toContainText('request');
  await takeScreenshots(page, 'verdict-file', expectAccessible);

  await page.goBack();
  const citesTooFar = JSON.parse(JSON.stringify(verdict).replaceAll(/"causes":\[[\d,]*\]/g, '"causes":[999]'));
  await choose(citesTooFar);
  await expect(page.getByText('This file is not a verdict.')).toBeVisible();
});
