// @slow
import type { Page } from '@playwright/test';
import { expect, test } from './harness/test.ts';

async function signIn(page: Page, email: string, password: string): Promise<void> {
  await page.getByLabel('Email').fill(email);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.keyboard.press('Enter');
}

test('while a stranger guesses, the owner signs in, and then ends the session of another browser', async ({
  page,
  account,
  anotherBrowser,
}) => {
  const elsewhere = await anotherBrowser();
  const second = await elsewhere.newPage();
  for (const own of [second, page]) {
    await own.goto('/sign-in');
    await signIn(own, account.email, account.password);
    await expect(own).toHaveURL('/');
  }
  await page.getByRole('button', { name: `account menu for ${account.name}` }).click();
  await page.getByRole('button', { name: 'Sign out' }).click();
  await expect(page).toHaveURL('/sign-in');

  // Without its cookies, the owner's laptop stands in for the stranger's browser.
  const laptop = await elsewhere.cookies();
  await second.goto('about:blank');
  await elsewhere.clearCookies();
  await second.goto('/sign-in');
  const alert = second.getByRole('main').getByRole('alert');
  for (const told of ['4 tries', '3 tries', '2 tries', '1 try', 'No tries left', 'Too many tries']) {
    await signIn(second, account.email, `a guess before ${told}`);
    await expect(alert).toContainText(told);
  }
  await page.reload();
  await signIn(page, account.email, account.password);
  await expect(page).toHaveURL('/');

  await page.goto('/settings');
  const sessions = page.getByRole('listitem').filter({ hasText: 'Signed in' });
  await expect(sessions).toHaveCount(2);
  await expect(sessions.first()).toContainText('This browser');
  await sessions
    .last()
    .getByRole('button', { name: /^Sign out/ })
    .click();
  await page.getByRole('dialog').getByRole('button', { name: 'Sign out' }).click();
  await expect(page.getByText('Session signed out.')).toBeFocused();
  await expect(sessions).toHaveCount(1);
  await elsewhere.addCookies(laptop);
  await second.goto('/');
  await expect(second.getByRole('link', { name: 'Sign in' })).toBeVisible();
});
