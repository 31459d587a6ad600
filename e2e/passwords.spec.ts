// @slow
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { expect, test } from './harness/test.ts';

test.use({ operator: true });

test('a password is reset by a link that works once', async ({
  signedIn: operator,
  other: learner,
  anotherBrowser,
}) => {
  const elsewhere = await anotherBrowser();
  const page = await elsewhere.newPage();
  await page.goto('/standing');
  await page.getByRole('link', { name: 'Forgot your password?' }).click();
  await expect(page).toHaveTitle(/^Forgot your password\?/);
  await takeScreenshots(page, 'password-request', expectAccessible);
  await page.getByLabel('Email').fill(learner.email);
  await page.keyboard.press('Enter');
  await expect(
    page.getByText('If an account exists for this email, the operator can now see your request.'),
  ).toBeFocused();

  await operator.goto('/people');
  await expect(operator.getByText('1 person has requested a password reset.')).toBeVisible();
  const first = operator.getByRole('row').nth(1);
  await expect(first).toContainText(learner.email);
  await expect(first).toContainText('requested');
  await first.getByRole('button', { name: /^New password link/ }).click();
  await expect(first.getByRole('button', { name: /^Copy link/ })).toBeFocused();
  await takeScreenshots(operator, 'password-link-made', expectAccessible);
  await operator.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await operator.keyboard.press('Enter');
  await expect(operator.getByText('Copied.')).toBeVisible();
  const link = await operator.evaluate(() => navigator.clipboard.readText());

  // As a mail program may link it, with the end of the sentence.
  const answer = (await page.goto(`${link}).`))!;
  expect(answer.headers()['cache-control']).toContain('no-store');
  await expect(page.locator('meta[name="referrer"]')).toHaveAttribute('content', 'no-referrer');
  await expect(page.getByRole('main')).toContainText(learner.email);
  await takeScreenshots(page, 'password-link', expectAccessible);
  await page.getByLabel('New password').fill('a sentence that is newer');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/standing');

  await page.goto(link);
  await expect(page.getByRole('heading', { name: 'This link has already been used' })).toBeVisible();
  await elsewhere.close();
});

test('an operator who is locked out gets their link at the terminal, while the site runs', async ({
  page,
  account,
  installation,
}) => {
  const command = ['run', '--silent', 'operator', '--', 'reset-password', account.email.toUpperCase()];
  const { stdout } = await promisify(execFile)('npm', command, {
    cwd: join(import.meta.dirname, '..'),
    env: { ...process.env, DATA_DIR: installation.dataDir, DATABASE_URL: '', PUBLIC_URL: '', PORT: '' },
  });
  const link = stdout.split('\n').find((line) => line.startsWith(`${installation.url}/password/`))!;
  await page.goto(link);
  await page.getByLabel('New password').fill('a sentence that is newer');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/');
  await expect(page.getByRole('button', { name: `account menu for ${account.name}` })).toBeVisible();
});
