// @slow
import { readFile } from 'node:fs/promises';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { brokenRule, failedVerdict } from './harness/data/failed-verdict.ts';
import { storeJudged } from './harness/data/stored-work.ts';
import { expect, test } from './harness/test.ts';

test('a learner exports a counterexample as a picture, a story, data and a log', async ({
  signedIn: page,
  context,
  account,
  database,
}) => {
  const { id } = await storeJudged(database, await someAttempt(database, account.id), failedVerdict);
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`/submissions/${id}/executions/${brokenRule}`);

  await page.getByRole('button', { name: 'Export' }).click();
  await page.getByRole('button', { name: 'Copy as JSON' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeFocused();
  const copied = await page.evaluate(() => navigator.clipboard.readText());

  const save = async (type: string, ending: string): Promise<Buffer> => {
    await page.getByRole('button', { name: /^(Export|Copied|Saved)$/ }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('listitem').getByRole('button', { name: type }).first().click(),
    ]);
    expect(download.suggestedFilename()).toBe(`${brokenRule}.${ending}`);
    return readFile(await download.path());
  };

  const svg = String(await save('SVG', 'svg'));
  expect(svg).toContain(`<title>${brokenRule}</title>`);
  expect(svg).not.toMatch(/var\(|light-dark|class=|<script/);
  expect((await save('PNG', 'png')).subarray(1, 4).toString()).toBe('PNG');

  const json = String(await save('JSON', 'json'));
  expect(json).toBe(copied);
  const { format, version, trace } = JSON.parse(json);
  expect([format, version]).toEqual(['quorum-dojo-execution', 1]);
  expect(String(await save('Story', 'txt'))).toContain(`logical-clocks: ${brokenRule}\n`);
  const log = String(await save('ShiViz', 'log'));
  expect(log.match(/^Process-\d \{"Process-.*\}$/gm)).toHaveLength(trace.events.length);
});
