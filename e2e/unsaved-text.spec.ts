// @slow
import type { Page } from '@playwright/test';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { takeScreenshots } from './harness/browser/looks.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { brokenRule, failedVerdict } from './harness/data/failed-verdict.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

const asksBeforeReload = (page: Page): Promise<boolean> =>
  page.evaluate(() => !window.dispatchEvent(new Event('beforeunload', { cancelable: true })));

async function leaveAndComeBack(page: Page): Promise<void> {
  await link(page, 'Katas').first().click();
  await expect(page).toHaveURL('/katas');
  await page.goBack();
}

test('an incident’s form keeps its text until the instructor saves or cancels @full', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  const list = `/cohorts/${await makeCohort(database, account, other)}/incidents`;
  await page.goto(list);
  await link(page, 'Add an incident').click();
  for (const name of ['Title', 'Text of the report', 'Key']) await field(page, name).fill(`${name} as typed`);
  await page.goBack();
  await link(page, 'Add an incident').click();
  await expect(field(page, 'Key')).toHaveValue('Key as typed');
  await expect(page.getByText('your unsaved changes')).toBeVisible();
  expect(await asksBeforeReload(page)).toBe(true);
  await takeScreenshots(page, 'own-incident-restored');
  await button(page, 'Add incident').click();
  await link(page, 'Add an incident').click();
  await expect(field(page, 'Key')).toHaveValue('');

  await page.goBack();
  await page.getByRole('link', { name: /^Edit/ }).click();
  await field(page, 'Key').fill('Saved key');
  await button(page, 'Save incident').click();
  await expect(page).toHaveURL(list);
  await page.goBack();
  await expect(field(page, 'Key')).toHaveValue('Saved key');
  await field(page, 'Key').fill('Discarded key');
  await link(page, 'Cancel').click();
  await page.getByRole('link', { name: /^Edit/ }).click();
  await expect(field(page, 'Key')).toHaveValue('Saved key');
  expect(await asksBeforeReload(page)).toBe(false);
});

test('a comment, a note and a notice survive another page, and ask before a reload @full', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account, other);
  const { id: attemptId, accountId, kata } = await someAttempt(database, other.id);
  const code = { language: 'typescript', source: Buffer.from('export class Process {}') };
  const { id } = await database.submission.create({
    data: { attemptId, accountId, kata, ...code, state: 'done', verdict: failedVerdict },
  });
  const forms = [
    { path: `/submissions/${id}?line=1`, name: 'Your comment' },
    { path: `/cohorts/${cohort}/rules/${kata}/${brokenRule}`, name: 'Note to learners' },
    { path: `/cohorts/${cohort}`, name: 'Notice for all learners', opener: 'Post notice' },
  ];
  for (const { path, name, opener } of forms)
    await test.step(name, async () => {
      await page.goto(path);
      // The first keys may arrive before the page's script.
      await expect(async () => {
        if (opener && !(await field(page, name).isVisible())) await button(page, opener).click();
        await field(page, name).clear({ timeout: 1000 });
        await field(page, name).fill('Half a thought');
        expect(await asksBeforeReload(page)).toBe(true);
      }).toPass();
      if (opener) await page.keyboard.press('Escape');
      await leaveAndComeBack(page);
      if (opener) await button(page, opener).click();
      await expect(field(page, name)).toHaveValue('Half a thought');
      await takeScreenshots(page, `unsaved-${name.toLowerCase().replaceAll(' ', '-')}`);
      await field(page, name).press('Control+Enter');
      await expect.poll(() => asksBeforeReload(page)).toBe(false);
    });
});
