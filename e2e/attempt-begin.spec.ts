// @slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { givenSignatures } from '#content/testing/given-code.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { newestOf } from './harness/data/attempts.ts';
import { answersOf } from './harness/pages/analysis-desk.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = (file: string) => readFileSync(join(import.meta.dirname, '../content/katas/logical-clocks', file), 'utf8');
const signatures = givenSignatures('logical-clocks', 'typescript');
/** From memory, a contract keeps all but its comments. */
const proseOf = (file: string) =>
  file.endsWith('.md')
    ? kata(file)
    : kata(file)
        .match(/\/\*.*?\*\//gs)!
        .join('\n');
/**
 * Passages of the first kata's prompt, contract and hints that are on one line, have no markup and are not in the
 * signatures.
 */
const promptSentences = ['prompt.md', 'hints.md', 'api.d.ts'].flatMap((file) =>
  proseOf(file)
    .split(/[\n`*"'’<>&{}[\]]/)
    .map((text) => text.trim())
    .filter((text) => text.length > 40 && !signatures.includes(text)),
);

test('an attempt from memory sends no prompt or hints, and refuses text from elsewhere', async ({
  signedIn,
  context,
}) => {
  const workbench = new Workbench(signedIn);
  await signedIn.goto('/katas/logical-clocks');
  await workbench.showChoices();
  await takeScreenshots(signedIn, 'start-choices', expectAccessible);
  await expect(workbench.choice(/^From memory.*only the first stage, Process/)).toBeVisible();
  await workbench.ask('from-memory');
  await expect(signedIn.getByRole('dialog')).toContainText(
    /only the first stage, Process.*you can paste only your own text/,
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
  const refused = workbench.editor.getByText(/paste only/);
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
  await expect(workbench.choice('JavaScript')).toBeChecked();
  await workbench.start.getByRole('button', { name: 'Start the 20-minute clock' }).click();
  await expect(workbench.editor).toBeVisible();
  arrive();
  await workbench.untilReady();
  await expect(workbench.editor.getByRole('combobox', { name: 'Language' })).toHaveValue('javascript');
  await expect(workbench.editor.getByRole('textbox').first()).toBeFocused();
  await expect(signedIn).toHaveURL('/katas/logical-clocks?language=javascript');
  await expect(signedIn.getByRole('timer')).toContainText('left of 20:00');
  expect((await newestOf(database, account)).mode).toBe('timed');
  await workbench.typeLine('// begun');
  await workbench.end();

  // The button follows a choice made before the scripts arrive, and the choice outlasts their arrival.
  await goBeforeScripts('/katas/logical-clocks');
  await workbench.pick(/^From memory/);
  await expect(workbench.start.getByRole('button', { name: 'Start the 20-minute clock' })).toBeVisible();
  const editorAhead = signedIn.waitForRequest('**/static/editor/**');
  arrive();
  await editorAhead;
  await signedIn.keyboard.press('Control+Enter');
  await expect(signedIn.getByRole('dialog')).toContainText('you can paste only your own text');
  expect(await database.attempt.count({ where: { accountId: account.id } })).toBe(1);

  await goBeforeScripts('/katas/outage-postmortem/github-2012-12-22');
  await workbench.pick(/^Practice/);
  await workbench.start.getByRole('button', { name: 'Start practice' }).click();
  await expect(signedIn.getByRole('region', { name: 'Analysis' })).toBeVisible();
  arrive();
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
  await workbench.start.getByText('Other modes and languages').press('Enter');
  await expect(workbench.choice(/^Practice/)).toBeChecked();
  await workbench.choice(/^Practice/).press('ArrowDown');
  await workbench.choice('TypeScript').press('ArrowRight');
  expect(await database.attempt.count({ where: { accountId: account.id } })).toBe(0);
  await workbench.start.getByRole('button', { name: 'Start the 20-minute clock' }).press('Enter');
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
  await page.getByRole('banner').getByRole('button', { name: 'End', exact: true }).focus();
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Submit and end' }).focus();
  await page.keyboard.press('Enter');
  await expect(workbench.start).toContainText('Timed, first attempt. The attempt has just ended.');
  await expect(page.locator('main')).toBeFocused();
  nextPage.resolve();
  await expect(workbench.start).toContainText('Timed, first attempt. You ended the attempt');
  await expect(page.locator('main')).toBeFocused();
  await page.unrouteAll();
  await page.goto('/katas/raft-election');
  await expect(workbench.choice('JavaScript')).toBeChecked();
});

test('a beginner steps through the idea, wins the first level and comes back to the kata', async ({
  signedIn: page,
}) => {
  await page.goto('/katas/election-on-etcd?start=practice');
  const figure = page.getByRole('figure');
  await expect(page.locator('main .btn-primary')).toHaveText([/^Start practice/]);
  await takeScreenshots(page, 'opening', expectAccessible, { thorough: true });
  const before = await figure.boundingBox();
  await figure.getByRole('button', { name: 'Next event' }).click();
  for (const key of ['Enter', 'ArrowRight', 'ArrowRight', 'ArrowLeft']) await page.keyboard.press(key);
  await expect(figure.getByRole('status')).toContainText(/^4 of/);
  expect(await figure.boundingBox()).toEqual(before);

  await page.getByRole('link', { name: 'Play', exact: true }).click();
  await expect(page.getByRole('img', { name: 'Space-time diagram of 0 moves' })).toBeVisible();
  await expect(page.getByText('par is the fewest')).toBeVisible();
  await takeScreenshots(page, 'first-level');
  await page.keyboard.type('01a\n');
  await expect(page.getByRole('link', { name: 'Next level' })).toHaveAttribute('href', /2\?from=election-on-etcd$/);
  await takeScreenshots(page, 'first-level-won', expectAccessible);
  await page.getByRole('link', { name: 'Go to the kata' }).click();
  await expect(page).toHaveURL('/katas/election-on-etcd');
  await expect(page.getByRole('button', { name: 'Start practice' })).toBeInViewport();
  await page.getByText('The whole task').click();
  await takeScreenshots(page, 'task');
  for (let step = 1; step < 8; step += 1) await figure.getByRole('button', { name: 'Next event' }).click();
  await figure.getByRole('button', { name: 'Now write it' }).click();
  await new Workbench(page).untilReady();
  await expect(page).toHaveURL('/katas/election-on-etcd');
});

test('a clock replaces practice only once its code is saved', async ({ signedIn: page, account, database }) => {
  const workbench = new Workbench(page);
  await workbench.open('/katas/logical-clocks?start=practice');
  await expect(page).toHaveURL('/katas/logical-clocks');
  await page.route('**/api/drafts/**', (route) =>
    route.request().method() === 'GET' ? route.continue() : route.abort(),
  );
  await workbench.typeLine('// unsaved');
  await workbench.toAbout();
  await takeScreenshots(page, 'start-in-practice', expectAccessible);
  await workbench.ask('timed');
  await expect(workbench.start).toContainText('Couldn’t save your latest changes.');
  await workbench.begin('practice');
  await expect(workbench.text).toContainText('// unsaved');
  await expect(workbench.editor.getByRole('textbox').first()).toBeFocused();

  await page.setViewportSize({ width: 390, height: 844 });
  await workbench.toAbout();
  await page.unrouteAll();
  await workbench.pick('JavaScript');
  await workbench.begin('timed');
  await expect(workbench.editor.getByRole('combobox', { name: 'Language' })).toHaveValue('javascript');
  await expect(workbench.editor.getByRole('textbox').first()).toBeFocused();
  await expect(page.getByRole('timer')).toBeVisible();
  await expect(workbench.text).not.toContainText('// unsaved');
  const { source } = await database.draft.findFirstOrThrow({
    where: { attempt: { accountId: account.id, number: 1 } },
  });
  expect(Buffer.from(source).toString()).toContain('// unsaved');
});
