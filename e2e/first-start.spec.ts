// @slow
import { jobAddresses } from '#contract/job/submit.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { correct } from './harness/data/sources.ts';
import { started } from './harness/installation/npm-start.ts';
import { expect, test } from './harness/test.ts';

const sentence = 'correct horse battery staple';

test('a new operator creates the first account and passes a kata', async ({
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
    await page.goto('/');
    await expect(page.getByText('There are no accounts yet. Create the first one with the link')).toBeInViewport();
    await expect(page.getByRole('link', { name: 'Create account' })).toHaveCount(0);
    await page.goto('/sign-in');
    await expect(page.getByRole('main')).toContainText('There are no accounts yet.');
    await page.goto('/sign-up');
    await expect(page.getByRole('heading', { name: 'Create an account' })).toBeVisible();
    await expect(page.getByRole('textbox')).toHaveCount(0);
    await page.goto(setUpLink.slice(0, -1));
    await expect(page.getByRole('heading', { name: 'This link is no longer valid' })).toBeVisible();
  });

  await test.step('the operator follows the link and creates the account by keyboard', async () => {
    // The site answers before its worker is ready, and this page does not update itself.
    await command.printed('sandbox child warm');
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

  await test.step('home leads to a kata, and a quiet link to the checklist', async () => {
    await expect(page.locator('.btn-primary:visible')).toHaveText('Open kata');
    await page.getByRole('link', { name: 'Set up this installation' }).click();
    await expect(page.getByRole('link', { name: 'Create cohort' })).toBeInViewport();
  });

  await test.step('the link no longer works', async () => {
    const html = await (await fetch(setUpLink)).text();
    expect(html).toContain('This link is no longer valid');
    expect(html).not.toContain('<input');
  });

  // This browser is cold, so verdicts.spec.ts takes the way through the editor.
  await test.step('a correct solution passes', async () => {
    const data = { kata: 'logical-clocks', language: 'typescript', source: correct };
    const sent = await context.request.post(jobAddresses.submission, { data, headers: { origin: url } });
    const { id } = (await sent.json()) as { id: string };
    // The stream ends with the verdict.
    await context.request.get(`${jobAddresses.submission}/${id}/events`);
    await page.goto(`/submissions/${id}`);
    await expect(page.locator('[data-verdict=passed]')).toContainText('in 400 executions');
  });

  expect(elsewhere).toEqual([]);
  expect(complaints).toEqual([]);
  await context.close();

  await test.step('killing npm start leaves no process behind, and shuts the database down', () =>
    expectCleanEnd('SIGKILL'));
});
