// @slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { newestOf } from './harness/data/attempts.ts';
import { answersOf } from './harness/pages/analysis-desk.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = (file: string) => readFileSync(join(import.meta.dirname, '../content/katas/logical-clocks', file), 'utf8');
const signatures = kata('memory.ts');
/**
 * Passages of the first kata's prompt, contract and hints that are on one line, have no markup and are not in the
 * signatures.
 */
const promptSentences = ['prompt.md', 'hints.md', 'api.d.ts'].flatMap((file) =>
  kata(file)
    .split(/[\n`*"'’<>&{}[\]]/)
    .map((text) => text.trim())
    .filter((text) => text.length > 40 && !signatures.includes(text)),
);

test('an attempt from memory sends no prompt or hints, and refuses paste and drop', async ({ signedIn, context }) => {
  const workbench = new Workbench(signedIn);
  await signedIn.goto('/katas/logical-clocks');
  await expect(
    workbench.start.getByRole('radio', { name: /^From memory.*only the first stage, Process/ }),
  ).toBeVisible();
  await workbench.ask('from-memory');
  await expect(signedIn.getByRole('dialog')).toContainText(
    /only the first stage, Process.*you can’t paste or drop text/,
  );
  await takeScreenshots(signedIn, 'attempt-from-memory-dialog', expectAccessible);
  await signedIn.getByRole('dialog').getByRole('button', { name: 'Not now' }).click();
  await workbench.begin('from-memory');
  await expect(workbench.prompt).toContainText(/only the first stage, Process.*hidden until this attempt ends/);
  const bytes = await (await context.request.get('/katas/logical-clocks')).text();
  expect(bytes).toContain('class Process');
  expect(promptSentences.length).toBeGreaterThan(20);
  for (const sentence of promptSentences) expect(bytes).not.toContain(sentence);
  const help = await (await context.request.get('/help/judge')).text();
  expect([help.includes('so it is hidden'), help.includes('leader-has-majority')]).toEqual([true, false]);

  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await signedIn.evaluate(() => navigator.clipboard.writeText('PASTED'));
  const refused = workbench.editor.getByText('Pasting is disabled in this attempt.');
  const typed = async (line: string) => {
    await workbench.typeLine(line);
    await expect(refused).toHaveCount(0);
  };
  await signedIn.keyboard.press('Control+2');
  await signedIn.keyboard.press('Control+V');
  await expect(refused).toBeVisible();
  await typed('// one');
  await signedIn.keyboard.press('Shift+Insert');
  await typed('// two');
  // Monaco's menu ignores a click while it is opening.
  await expect(async () => {
    await workbench.text.click({ button: 'right' });
    await signedIn.getByRole('menuitem', { name: 'Paste' }).click();
    await expect(refused).toBeVisible({ timeout: 5000 });
  }).toPass();
  await typed('// three');
  await workbench.text.dispatchEvent('drop', {
    dataTransfer: await signedIn.evaluateHandle(() => {
      const data = new DataTransfer();
      data.setData('text/plain', 'PASTED');
      return data;
    }),
  });
  await expect(refused).toBeVisible();
  await expect(workbench.text).not.toContainText('PASTED');
  await takeScreenshots(signedIn, 'attempt-from-memory', expectAccessible);
  for (const line of ['// one', '// two', '// three']) await expect(workbench.text).toContainText(line);
});

test('Start works before the page’s scripts have loaded', async ({ signedIn, account, database }) => {
  const workbench = new Workbench(signedIn);
  let arrive = () => {};
  const hold = async () => {
    const arrived = new Promise<void>((resolve) => (arrive = resolve));
    await signedIn.route('**/_next/static/**/*.js*', async (route) => {
      await arrived;
      await route.continue().catch(() => undefined);
    });
  };
  const goBeforeScripts = async (path: string) => {
    await hold();
    await signedIn.goto(path, { waitUntil: 'commit' });
  };
  await goBeforeScripts('/katas/logical-clocks?start=timed&language=javascript');
  await expect(workbench.start.getByRole('radio', { name: 'JavaScript' })).toBeChecked();
  await workbench.start.getByRole('button', { name: 'Start the 20-minute clock' }).click();
  await expect(workbench.editor).toBeVisible();
  arrive();
  await workbench.untilReady();
  await expect(workbench.editor.getByRole('combobox', { name: 'Language' })).toHaveValue('javascript');
  await expect(workbench.editor.getByRole('textbox').first()).toBeFocused();
  await expect(signedIn).toHaveURL('/katas/logical-clocks?language=javascript');
  await expect(signedIn.getByRole('timer')).toContainText('left of 20:00');
  expect((await newestOf(database, account)).mode).toBe('timed');
  await signedIn.getByRole('banner').getByRole('button', { name: 'Give up' }).click();
  await signedIn.getByRole('dialog').getByRole('button', { name: 'Give up' }).click();
  await expect(workbench.start).toContainText('You gave up');

  // The button follows a choice made before the scripts arrive, and the choice outlasts their arrival.
  await goBeforeScripts('/katas/logical-clocks');
  await workbench.start.getByRole('radio', { name: /^From memory/ }).check();
  await expect(workbench.start.getByRole('button', { name: 'Start the 20-minute clock' })).toBeVisible();
  const editorAhead = signedIn.waitForRequest('**/static/editor/**');
  arrive();
  await editorAhead;
  await signedIn.keyboard.press('Control+Enter');
  await expect(signedIn.getByRole('dialog')).toContainText('you can’t paste or drop text');
  expect(await database.attempt.count({ where: { accountId: account.id } })).toBe(1);

  await goBeforeScripts('/katas/outage-postmortem/github-2012-12-22');
  await workbench.start.getByRole('radio', { name: /^Practice/ }).check();
  await workbench.start.getByRole('button', { name: 'Start practice' }).click();
  await expect(signedIn.getByRole('region', { name: 'Analysis' })).toBeVisible();
  arrive();
  await expect(signedIn.getByRole('button', { name: 'Give up' }).first()).toBeVisible();
  await expect(answersOf(signedIn).first()).toBeFocused();
  expect((await newestOf(database, account)).incident).toBe('github-2012-12-22');
});

test('a learner starts and ends an attempt by keyboard, and the focus follows while the next page loads', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  await page.goto('/katas/logical-clocks');
  await expect(workbench.start).toContainText('Reading is free.');
  await expect(workbench.start.getByRole('radio', { name: /^Practice/ })).toBeChecked();
  await workbench.start.getByRole('radio', { name: 'TypeScript' }).press('ArrowRight');
  expect(await database.attempt.count({ where: { accountId: account.id } })).toBe(0);
  await workbench.start.getByRole('button', { name: 'Start practice' }).press('Enter');
  await workbench.untilReady();
  await expect(workbench.editor.getByRole('combobox', { name: 'Language' })).toHaveValue('javascript');
  await expect(workbench.editor.getByRole('textbox').first()).toBeFocused();
  await page.keyboard.type('//!');
  await expect(workbench.text).toContainText('//!');

  const nextPage = Promise.withResolvers<void>();
  await page.route('**/katas/logical-clocks?*_rsc=*', async (route) => {
    await nextPage.promise;
    await route.continue().catch(() => undefined);
  });
  await page.getByRole('banner').getByRole('button', { name: 'Give up' }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Give up' }).focus();
  await page.keyboard.press('Enter');
  await expect(workbench.start).toContainText('Practice, first attempt. The attempt has just ended.');
  await expect(page.locator('main')).toBeFocused();
  nextPage.resolve();
  await expect(workbench.start).toContainText('Practice, first attempt. You gave up');
  await expect(page.locator('main')).toBeFocused();
  await page.unrouteAll();
  await page.goto('/katas/raft-election');
  await expect(workbench.start.getByRole('radio', { name: 'JavaScript' })).toBeChecked();
});
