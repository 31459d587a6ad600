// @slow
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { run, scratchFolder, startedFolder } from '#ops/commands/working-folder/testing/commands.ts';
import { someToken } from '#server/people/token/testing/some-token.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('a kata’s page offers the learner’s own editor beside its languages', async ({ signedIn: page }) => {
  await page.goto('/katas/quorum-register');
  await page.getByText('Other modes and languages').click();
  await expect(page.getByText('in Java or Rust too: kata start quorum-register')).toBeVisible();
  await takeScreenshots(page, 'own-editor', expectAccessible);
  await page.getByRole('link', { name: 'your own editor' }).click();
  await expect(page.getByRole('heading', { name: 'Solve a kata' })).toBeVisible();
});

test('a learner starts their cohort’s own kata in a terminal, submits it, and earns its points', async ({
  installation,
  database,
  request,
  account,
  other: instructor,
}) => {
  const cohortId = await makeCohort(database, instructor, account);
  const files = zebraFolder();
  const kata = await addOwnKata(database, cohortId, files);
  await database.assignment.create({ data: { cohortId, kata, title: 'Homework', points: 10, timed: false } });
  const env = { QUORUM_DOJO_URL: installation.url, QUORUM_DOJO_TOKEN: await someToken(database, account, 'practise') };

  using home = scratchFolder();
  expect((await run(home.path, ['kata', 'start', 'zebra-census'], env)).code).toBe(0);
  const folder = join(home.path, 'zebra-census');
  expect(await run(folder, ['grade'])).toMatchObject({ code: 2, stderr: expect.stringContaining('submit instead') });
  await writeFile(
    join(folder, 'solution.ts'),
    files.get('solutions/gossip.ts')!.replace('./counter', './zebra-census'),
  );
  expect((await run(folder, ['submit'], env)).stdout).toContain('● Passed');

  const headers = { Authorization: `Bearer ${await someToken(database, instructor, 'read')}` };
  const gradebook = await request.get(`${installation.url}/api/v1/cohorts/${cohortId}/gradebook`, { headers });
  expect((await gradebook.json()).items).toMatchObject([{ total: 10 }]);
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
  await choose(JSON.parse(JSON.stringify(verdict).replaceAll(/"nodes":\d+/g, '"nodes":1000000000')));
  await expect(page.getByText('This file is not a verdict.')).toBeVisible();
});
