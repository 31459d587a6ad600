/** A further installation, with passwords off. app/_server/people/sign-on tests its rules at every depth. @slow */
import { expect } from '@playwright/test';
import { makePasswordLink } from '#domain/account/password-link.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { follow, press, signInThere, testWithProvider, whoIsIn } from './harness/sign-on.ts';

const test = testWithProvider({ SIGN_ON_ONLY: '1' }, 'localhost');
test.describe.configure({ mode: 'default' });

test('a learner links their old account by a reset link, creates a token and signs out @full', async ({
  page,
  provider,
  database,
  account,
}) => {
  await page.goto('/sign-in');
  await takeScreenshots(page, 'sign-on-only', expectAccessible);
  await follow(page, 'Sign in as an operator');
  await page.getByLabel('Email').fill(account.email);
  await page.getByLabel('Password', { exact: true }).fill(account.password);
  await press(page, 'Sign in');
  await expect(page.getByText('Incorrect email or password.')).toBeVisible();

  const member = provider.add();
  const { token } = (await makePasswordLink(database, account.id, null)) as { token: string };
  await page.goto(`/password/${token}`);
  await follow(page);
  await signInThere(page, member);
  await expect(page.getByText(`will open the account of ${account.name}`)).toBeVisible();
  await takeScreenshots(page, 'sign-on-reset', expectAccessible);
  await press(page, 'Link account');
  await expect(page).toHaveURL('/');
  expect(await whoIsIn(page)).toBe(account.id);

  await page.goto('/settings');
  await expect(page.getByLabel('New password')).toHaveCount(0);
  await press(page, 'Change email');
  await follow(page, 'confirm with Campus ID');
  await signInThere(page, member);
  await page.getByLabel('New email').fill(member.email!);
  await takeScreenshots(page, 'sign-on-confirmed', expectAccessible);
  await press(page, 'Change email');
  await expect(page.getByText('Email changed.')).toBeVisible();

  await press(page, 'New token');
  await page.getByLabel('Token name').fill('Laptop');
  await press(page, 'Create token');
  const headers = { authorization: `Bearer ${await page.locator('.select-all').innerText()}` };
  expect((await page.request.get('/api/v1/me', { headers })).status()).toBe(200);
  await database.identity.updateMany({ where: { accountId: account.id }, data: { signedOnAt: new Date(0) } });
  expect((await page.request.get('/api/v1/me', { headers })).status()).toBe(401);

  await page.getByRole('button', { name: 'account menu' }).click();
  await press(page, 'Sign out');
  await follow(page);
  await expect(page.getByLabel('Username')).toBeVisible();
});

test('a newcomer signs on without scripts @full', async ({ browser, provider }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto('/help');
  await follow(page);
  await signInThere(page, provider.add());
  await press(page, 'Create account');
  await expect(page).toHaveURL('/help');
  await context.close();
});
