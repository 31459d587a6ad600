// @slow
import type { Page } from '@playwright/test';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { sentence } from './harness/data/cohort.ts';
import { expectMarkable, savedOf } from './harness/pages/analysis-desk.ts';
import { expect, test } from './harness/test.ts';

// review-drafts.spec.ts takes the same steps with an instructor’s marks, and analysis.spec.ts marks one’s own text.
test('a self-assessment continues in another browser, and conflicts merge mark by mark @full', async ({
  signedIn: page,
  anotherBrowser,
  browser,
  installation,
  account,
  database,
}) => {
  const text = new TextEncoder().encode(JSON.stringify({ sentence }));
  const kind = 'explanation' as const;
  const row = { accountId: account.id, kind, kata: 'raft-election', text, words: 16, complete: true };
  const { id } = await database.writing.create({ data: { ...row, createdAt: new Date() } });
  const path = `/writings/${id}`;
  const marksOf = (of: Page) => of.getByRole('radio', { name: 'Met' });

  await test.step('the page visibly refuses marks until it can save them', async () => {
    const withoutScripts = await browser.newContext({ baseURL: installation.url, javaScriptEnabled: false });
    await signIn(withoutScripts, installation, account);
    const arriving = await withoutScripts.newPage();
    await arriving.goto(path);
    await expect(marksOf(arriving)).toHaveCount(3);
    for (const radio of await marksOf(arriving).all()) await expect(radio).toBeDisabled();
    await withoutScripts.close();
  });

  await page.goto(path);
  await expectMarkable(page);
  await expect(page.locator('[data-saved=clean]')).toContainText('No changes');
  await page.keyboard.press('1');
  await page.keyboard.press('2');
  await expect(page.getByText('2 of 3 checked')).toBeVisible();
  await expect(savedOf(page)).toBeVisible();

  const elsewhere = await anotherBrowser();
  await signIn(elsewhere, installation, account);
  const other = await elsewhere.newPage();
  await other.goto(path);
  await expect(other.getByText('2 of 3 checked')).toBeVisible();
  await expectMarkable(other);
  await other.getByRole('radiogroup', { name: 'Line 2' }).getByText('Missing').click();
  await expect(savedOf(other)).toBeVisible();

  await page.getByRole('radiogroup', { name: 'Line 2' }).getByText('Met').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('This check was changed elsewhere');
  await takeScreenshots(page, 'writing-assess-diverged', expectAccessible);
  await dialog.getByRole('button', { name: 'Keep selected' }).click();
  await expect(savedOf(page)).toBeVisible();
  await page.getByRole('radiogroup', { name: 'Line 3' }).getByText('Met').click();
  await page.getByRole('button', { name: 'Finish check' }).click();
  await expect(page.getByText('Accepted', { exact: true })).toBeVisible();
  expect(await database.standaloneDraft.count({ where: { accountId: account.id } })).toBe(0);

  await other.getByRole('radiogroup', { name: 'Line 3' }).getByText('Partly').click();
  await expect(other.locator('[data-over]')).toContainText('This check was closed elsewhere');
  await takeScreenshots(other, 'writing-assess-over', expectAccessible);
  await other.getByRole('link', { name: 'View status' }).click();
  await expect(other.getByText('Accepted', { exact: true })).toBeVisible();
  await elsewhere.close();
});
