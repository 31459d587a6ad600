// @slow
import { isFull } from '#contract/testing/depth.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { correct, mutant } from './harness/data/sources.ts';
import { started } from './harness/installation/npm-start.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const sentence = 'correct horse battery staple';

// editor-types.spec.ts also checks that the language service leaves the console silent.
test.use({ languageService: isFull });

test('a new operator creates the first account, passes and fails a kata, and finds both verdicts', async ({
  browser,
  newInstallation: { command, url, expectCleanEnd },
}) => {
  const [setUpLink] = /^http\S+\/set-up\S+$/m.exec(await command.printed(started))!;
  const context = await browser.newContext({ baseURL: url });
  const page = await context.newPage();
  const elsewhere: string[] = [];
  const complaints: string[] = [];
  page.on('request', (request) => {
    const { origin, protocol } = new URL(request.url());
    if (protocol !== 'data:' && origin !== url) elsewhere.push(request.url());
  });
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(error.message));

  await test.step('each page has a nonce of its own', async () => {
    const policy = async () => (await context.request.get('/sign-in')).headers()['content-security-policy'];
    expect(await policy()).not.toBe(await policy());
  });

  await test.step('a stranger cannot create the first account', async () => {
    const stranger = await context.newPage();
    await stranger.goto('/');
    await expect(stranger.getByText('There are no accounts yet. Create the first one with the link')).toBeInViewport();
    await expect(stranger.getByRole('link', { name: 'Create account' })).toHaveCount(0);
    await stranger.goto('/sign-in');
    await expect(stranger.getByRole('main')).toContainText('There are no accounts yet.');
    await stranger.goto('/sign-up');
    await expect(stranger.getByRole('heading', { name: 'Create an account' })).toBeVisible();
    await expect(stranger.getByRole('textbox')).toHaveCount(0);
    await stranger.goto(setUpLink.slice(0, -1));
    await expect(stranger.getByRole('heading', { name: 'This link is no longer valid' })).toBeVisible();
    await stranger.close();
  });

  await test.step('the operator follows the link and creates the account by keyboard', async () => {
    // The site answers before its worker is ready, and this page does not update itself.
    const served = async () => (await context.request.get(setUpLink)).text();
    await expect.poll(served, { timeout: 60_000 }).toContain('sandbox ready');
    await page.goto(setUpLink);
    await expect(page.getByRole('list', { name: 'This installation' })).toContainText('sandbox ready');
    await takeScreenshots(page, 'set-up', expectAccessible);
    await expect(page.getByLabel('Name')).toBeFocused();
    await page.keyboard.type('Barbara Operator');
    await page.keyboard.press('Tab');
    await page.keyboard.type('barbara@example.test');
    await page.keyboard.press('Tab');
    await page.keyboard.type(sentence);
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL('/');
    await expect(page.getByRole('button', { name: 'account menu for Barbara Operator' })).toBeVisible();
    await takeScreenshots(page, 'home-new', expectAccessible);
  });

  await test.step('the link no longer works', async () => {
    const latecomer = await browser.newPage({ baseURL: url });
    await latecomer.goto(setUpLink);
    await expect(latecomer.getByRole('heading', { name: 'This link is no longer valid' })).toBeVisible();
    await expect(latecomer.getByRole('textbox')).toHaveCount(0);
    await latecomer.close();
  });

  const workbench = new Workbench(page);
  await test.step('a correct solution passes', async () => {
    await page.getByRole('link', { name: 'Lamport and vector clocks', exact: true }).click();
    await expect(page).toHaveURL('/katas/logical-clocks');
    await workbench.begin('practice');
    const verdict = await workbench.judge(correct, 'passed');
    await expect(verdict.getByRole('heading', { name: 'Passed' })).toBeVisible();
    await expect(verdict).toContainText(/\d\d rules held in 1,000 schedules, \d\d,\d{3} events\./);
    await expect(verdict).toContainText(/in \d+\.\d\d s at /);
    await verdict.getByText('Details', { exact: true }).click();
    await expect(verdict.getByRole('term').filter({ hasText: 'Seed' })).toBeVisible();
    await takeScreenshots(page, 'workbench-passed', expectAccessible);
  });

  const { source, killedBy } = mutant('live-vector-in-stamps.ts');
  await test.step('a mutant fails by the rule that it breaks', async () => {
    const verdict = await workbench.judge(source, 'failed');
    await expect(verdict.getByRole('heading', { name: 'Failed' })).toBeVisible();
    await expect(verdict.getByRole('heading', { level: 3 }).first()).toHaveText(/^Returned stamps and messages never/);
    await expect(verdict).toContainText('the same object had changed after its event');
    await expect(verdict.getByRole('img').first()).toBeVisible();
  });

  await test.step('a reload keeps the verdict and the source', async () => {
    await page.reload();
    await expect(await workbench.expectVerdict('failed')).toContainText(killedBy);
    await workbench.untilReady();
    await expect(workbench.text).toContainText('Stamps share the live vector');
  });

  await test.step('the first verdict is still there, and home lists the attempt once', async () => {
    await workbench.verdict.getByRole('tab', { name: /Submissions/ }).click();
    await workbench.verdict.getByRole('link', { name: /^Passed/ }).click();
    await workbench.expectVerdict('passed');
    await page.getByRole('link', { name: 'Katas' }).click();
    await expect(page).toHaveTitle('Katas · Quorum Dojo');
    const recent = page.getByRole('region', { name: 'Recent' });
    await expect(recent.getByRole('listitem')).toHaveText([/Failed.*Broke “.+”.*2 submissions, passed earlier/]);
    await expect(page.getByRole('listitem').filter({ hasText: 'Lamport and vector clocks' }).first()).toContainText(
      /Best—.*Attempts1/,
    );
    await takeScreenshots(page, 'home', expectAccessible, { bothLooks: true });
  });

  expect(elsewhere).toEqual([]);
  expect(complaints).toEqual([]);
  await context.close();

  await test.step('killing npm start leaves no process behind, and shuts the database down', () =>
    expectCleanEnd('SIGKILL'));
});
