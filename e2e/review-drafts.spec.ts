// @slow
import type { Page } from '@playwright/test';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { sessionCookie, signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts, written } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

// `signedIn` is the operator and instructor, and `other` is a learner.
test.use({ operator: true });
test.afterEach(({ database }) => removeCohorts(database));

test('an instructor writes a review in two browsers, and it stays private until it is sent', async ({
  signedIn: page,
  anotherBrowser,
  request,
  installation,
  account,
  other,
  database,
}) => {
  await makeCohort(database, account, other);
  const id = await written(database, other.id, 'explanation', 90);
  const path = `/reviews/${id}`;
  const remark = (of: Page) => of.getByLabel('Remark on line 2');
  const drafts = () => database.standaloneDraft.count({ where: { accountId: account.id } });
  await page.goto(path);
  await expect(page.locator('.decide [data-saved=clean]')).toContainText('No changes');
  await page.keyboard.press('2');
  await page.keyboard.press('n');
  await page.keyboard.type('On which disk?');
  await page.keyboard.press('Escape');
  await expect(page.locator('.decide [data-saved=saved]')).toHaveAttribute('data-revision', /^[1-9]/);
  await takeScreenshots(page, 'review-saved', expectAccessible);

  const elsewhere = await anotherBrowser();
  await signIn(elsewhere, installation, account);
  const second = await elsewhere.newPage();
  await test.step('a second browser continues the draft', async () => {
    await second.goto(path);
    await expect(second.getByText('1 of 3 marked')).toBeVisible();
    await expect(remark(second)).toHaveValue('On which disk?');
    await remark(second).fill('On which disk, and when?');
    await expect(second.locator('.decide [data-saved=saved]')).toBeVisible();
  });

  await test.step('the writer sees nothing of it', async () => {
    const { name, value } = await sessionCookie(installation, other);
    const asWriter = { headers: { cookie: `${name}=${value}` } };
    const html = await (await request.get(`/writings/${id}`, asWriter)).text();
    expect(html).toContain('Awaiting review');
    expect(html).not.toContain('On which disk');
    expect((await request.get(`/api/drafts/leisure/review/${id}`, asWriter)).status()).toBe(404);
  });

  await test.step('the outdated first browser sends nothing that it does not show', async () => {
    for (const key of ['1', '1', '1']) await page.keyboard.press(key);
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('This review was changed elsewhere');
    await expect(dialog.getByRole('heading', { name: 'Remark on line 2' })).toBeVisible();
    const mark = dialog.getByRole('group', { name: 'Version to keep: Line 2' });
    await expect(mark.getByRole('button')).toHaveText(['Other version', 'This version']);
    await takeScreenshots(page, 'review-diverged', expectAccessible);
    await dialog.getByRole('group', { name: 'Version to keep: Remark on line 2' }).getByText('Both').click();
    await dialog.getByRole('button', { name: 'Keep selected' }).click();
    await expect(remark(page)).toHaveValue('On which disk, and when?\n\nOn which disk?');
    await expect(page.locator('.decide [data-saved=saved]')).toBeVisible();
  });

  await test.step('an offline browser keeps the review, says so, and does not send it', async () => {
    await page.context().setOffline(true);
    await remark(page).fill('Which disk?');
    await page.keyboard.press('Escape');
    await page.keyboard.press('s');
    await expect(page.locator('.decide').getByRole('alert')).toContainText('Couldn’t reach the server.');
    await takeScreenshots(page, 'review-offline', expectAccessible);
    await page.context().setOffline(false);
    await expect(page.locator('.decide [data-saved=saved]')).toBeVisible();
  });

  await test.step('sending removes the draft, and a browser that is still open does not revive it', async () => {
    await page.keyboard.press('s');
    await expect(page.getByRole('heading', { name: 'Nothing to review' })).toBeVisible();
    expect(await drafts()).toBe(0);
    await remark(second).fill('Too late.');
    await expect(second.locator('[data-over]')).toContainText('This review is closed');
    await expect(remark(second)).not.toBeEditable();
    await takeScreenshots(second, 'review-over', expectAccessible);
    expect(await drafts()).toBe(0);
    const [review] = await database.review.findMany({ where: { writingId: id } });
    expect(review).toMatchObject({ outcome: 'accepted', remarks: [{ line: 'durable', text: 'Which disk?' }] });
    await second.getByRole('link', { name: 'View status' }).click();
    await expect(second.getByText('0 of 3 marked')).toBeVisible();
  });
  await elsewhere.close();
});
