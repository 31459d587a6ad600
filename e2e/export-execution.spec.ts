// @slow
import { readFile } from 'node:fs/promises';
import { correct, mutant } from './harness/data/sources.ts';
import { expect, test } from './harness/test.ts';

test('a learner exports a counterexample as a picture, a story, data and a log', async ({ workbench }) => {
  const { source, killedBy } = mutant('receive-does-not-tick.ts');
  const { page } = workbench;
  const verdict = await workbench.judge(source, 'failed');
  await verdict.getByRole('link', { name: 'Step through' }).first().click();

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
    expect(download.suggestedFilename()).toBe(`${killedBy}.${ending}`);
    return readFile(await download.path());
  };

  const svg = String(await save('SVG', 'svg'));
  expect(svg).toContain(`<title>${killedBy}</title>`);
  expect(svg).not.toMatch(/var\(|light-dark|class=|<script/);
  expect((await save('PNG', 'png')).subarray(1, 4).toString()).toBe('PNG');

  const json = String(await save('JSON', 'json'));
  expect(json).toBe(copied);
  const { format, version, trace } = JSON.parse(json);
  expect([format, version]).toEqual(['quorum-dojo-execution', 1]);
  expect(String(await save('Story', 'txt'))).toContain(`logical-clocks: ${killedBy}\n`);
  const log = String(await save('ShiViz', 'log'));
  expect(log.match(/^Process-\d \{"Process-.*\}$/gm)).toHaveLength(trace.events.length);
});

test('a run shows each event’s causes and effects, and why two events are concurrent', async ({ workbench }) => {
  const { page } = workbench;
  await workbench.paste(correct);
  await page.keyboard.press(`Control+'`);
  const report = await workbench.expectRun('ran');
  const told = report.getByRole('status');
  const row = (tick: number) => report.getByRole('row').nth(tick + 1);

  await row(20).click();
  const numbers = (await told.textContent())!.match(/(\d+) before it(\d+) after it(\d+) concurrent/)!.slice(1);
  expect(numbers.map(Number).reduce((sum, number) => sum + number)).toBe(49);
  await expect(report.getByRole('cell', { name: 'before', exact: true })).toHaveCount(Number(numbers[0]));
  await expect(report.getByRole('cell', { name: 'concurrent', exact: true })).toHaveCount(Number(numbers[2]));

  await report.getByRole('row', { name: 'concurrent' }).first().click();
  await expect(told).toContainText('Neither happened before the other.');
});
