// @slow
import type { Page } from '@playwright/test';
import { byDepth } from '#contract/testing/depth.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeAccount, removeAccount } from './harness/data/account.ts';
import { cohortName, makeCohort, removeCohorts, sentence, written } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

const second =
  'A leader needs a majority, any two majorities share a node, and a node writes its one vote of a term to disk before it answers.';
const hostile = 'Where is the vote kept? <img src=x onerror="document.title=1"> \u202Eevil\u202C';
const tooManyWords = byDepth(2000, 20_000);

// `signedIn` is the operator and instructor, and `other` is a learner.
test.use({ operator: true });
test.afterEach(({ database }) => removeCohorts(database));

async function explain(page: Page, sentence: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Your sentence' }).fill(sentence);
  await page.getByRole('button', { name: 'Submit sentence' }).click();
  await expect(page.getByText('Awaiting review', { exact: true })).toBeVisible();
}

const lines = (page: Page) => page.locator('.rubric > li');

test('a learner submits, revises after a review, and sees the key once the text is accepted', async ({
  signedIn: page,
  anotherBrowser,
  other,
  database,
}) => {
  test.slow();
  const context = await anotherBrowser();
  const learner = await context.newPage();
  let id = '';
  const selectWaiting = () =>
    database.writing.findFirstOrThrow({ where: { accountId: other.id, reviews: { none: {} } } });

  await test.step('the operator makes a cohort', async () => {
    await page.goto('/cohorts');
    await page.getByLabel('New cohort name').fill(cohortName);
    await page.getByRole('button', { name: 'Create cohort' }).click();
    await page.waitForURL(/\/cohorts\/[0-9a-f-]{36}$/);
    await expect(page.getByRole('heading', { name: cohortName })).toBeVisible();
    await expect(page.getByRole('banner').getByRole('link', { name: 'Reviews' })).toBeVisible();
  });

  await test.step('the learner follows its link, signs in, comes back, and is asked before joining', async () => {
    const link = (await page.locator('a[href^="/join/"]').getAttribute('href'))!;
    await learner.goto(link);
    await learner.getByLabel('Email').fill(other.email);
    await learner.getByLabel('Password', { exact: true }).fill(other.password);
    await learner.getByRole('button', { name: 'Sign in' }).click();
    await learner.waitForURL((url) => url.pathname === link);
    await expect(learner.getByRole('heading', { name: 'What instructors will see' })).toBeVisible();
    await takeScreenshots(learner, 'join', expectAccessible);
    await learner.getByRole('button', { name: 'Join cohort' }).click();
    await expect(learner.getByText(`You’ve joined ${cohortName}.`)).toBeVisible();
    await learner.goto('/join');
    await learner.getByLabel('Join code').fill('no-code');
    await learner.getByRole('button', { name: 'Continue' }).click();
    await expect(learner.getByRole('main').getByRole('alert')).toContainText('This join code isn’t valid.');
  });

  await test.step('the learner submits, and cannot open instructors’ pages', async () => {
    await learner.goto('/explanations/raft-election');
    await explain(learner, sentence);
    id = (await selectWaiting()).id;
    for (const path of ['/reviews', `/reviews/${id}`, '/cohorts', '/people'])
      expect((await learner.request.get(path)).status(), path).toBe(404);
  });

  await test.step('the instructor reviews by keyboard, reloads without loss, and returns the text', async () => {
    await page.goto('/reviews');
    await page.waitForURL(`**/reviews/${id}`);
    await expect(page.getByRole('navigation', { name: 'Main' }).getByText('Reviews 1 waiting')).toBeVisible();
    await expect(page.getByText('0 of 3 marked')).toBeVisible();
    await page.keyboard.press('1');
    await page.keyboard.press('3');
    await page.keyboard.press('n');
    await page.keyboard.type('Third, a remark with s and j.');
    await page.keyboard.press('Escape');
    await expect(page.getByText('2 of 3 marked')).toBeVisible();
    await page.keyboard.press('s');
    await expect(page.locator('.decide').getByRole('alert')).toHaveText('Mark every line first: 1 line left.');
    await page.reload();
    await expect(page.getByText('2 of 3 marked')).toBeVisible();
    await expect(page.getByLabel('Remark on line 3')).toHaveValue('Third, a remark with s and j.');
    await page.getByLabel('Remark on line 3').fill('How? '.repeat(tooManyWords));
    await page.keyboard.press('Escape');
    await page.keyboard.press('s');
    await expect(page.locator('.decide').getByRole('alert')).toHaveText('A remark must be 2,000 characters or fewer.');
    await page.getByLabel('Remark on line 3').fill('');
    await page.keyboard.press('Escape');
    await expect(page.getByLabel('Remark on line 3')).toHaveText('Remark N');
    await page.keyboard.press('1');
    await expect(page.locator('.decide')).toContainText('These marks return it. Your reasons come next.');
    await page.keyboard.press('s');
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: /Return work/ }).click();
    await expect(dialog.getByRole('alert')).toHaveText('Give at least one reason for returning this work.');
    const long = 'Why? '.repeat(tooManyWords);
    await dialog.getByLabel('Reasons').fill(long);
    await page.keyboard.press('Control+Enter');
    await expect(dialog.getByRole('alert')).toHaveText('Reasons must be 5,000 characters or fewer.');
    await expect(dialog.getByRole('alert')).toBeInViewport();
    await expect(dialog.getByLabel('Reasons')).toHaveValue(long);
    await dialog.getByLabel('Reasons').fill(hostile);
    await takeScreenshots(page, 'review-return', expectAccessible);
    await page.keyboard.press('Control+Enter');
    await expect(page.getByRole('heading', { name: 'Nothing to review' })).toBeVisible();
    await takeScreenshots(page, 'reviews-empty', expectAccessible);
  });

  await test.step('the learner sees the reasons but not the key, and submits again', async () => {
    await learner.goto(`/writings/${id}`);
    await expect(learner.getByText('Where is the vote kept? <img src=x')).toBeVisible();
    await expect(learner.getByText('⟨U+202E⟩evil')).toBeVisible();
    await expect(lines(learner)).toHaveCount(0);
    await explain(learner, second);
    id = (await selectWaiting()).id;
  });

  await test.step('the instructor sees what changed, and accepts', async () => {
    await page.goto('/reviews');
    await page.waitForURL(`**/reviews/${id}`);
    await expect(page.getByText('Resubmitted:')).toBeVisible();
    await expect(page.getByText('Returned (previous version)')).toBeVisible();
    await page.getByRole('button', { name: 'What changed' }).click();
    await expect(page.locator('ins').first()).toContainText('any two');
    await takeScreenshots(page, 'review-changes', expectAccessible, { thorough: true });
    await expect(page.getByRole('radio').first()).toBeEnabled();
    for (const key of ['1', '1', '2']) await page.keyboard.press(key);
    await expect(page.locator('.decide')).toContainText('These marks accept it.');
    await page.keyboard.press('s');
    await expect(page.getByRole('heading', { name: 'Nothing to review' })).toBeVisible();
  });

  await test.step('the learner sees the key', async () => {
    await learner.goto(`/writings/${id}`);
    await expect(learner.getByText('Accepted', { exact: true })).toBeVisible();
    await expect(lines(learner)).toHaveCount(3);
  });
  await context.close();
});

test('an instructor works through the queue, and loses nothing if a colleague reviewed first', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  await makeCohort(database, account, other);
  const analysis = await written(database, other.id, 'analysis', 26 * 60);
  const explanation = await written(database, other.id, 'explanation', 90);
  await page.goto('/reviews');
  await page.waitForURL(`**/reviews/${analysis}`);
  await expect(page.getByText('0 of 6 marked')).toBeVisible();
  await expect(page.getByRole('radio').first()).toBeEnabled();
  for (const key of ['1', '1', '2']) await page.keyboard.press(key);
  await page.keyboard.press('n');
  await page.keyboard.type('Say which rows were written where.');
  await takeScreenshots(page, 'reviews', expectAccessible);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('button', { name: 'Key and rubric' }).click();
  await takeScreenshots(page, 'reviews-key');
  await page.getByRole('button', { name: /^Queue/ }).click();
  await takeScreenshots(page, 'reviews-queue', expectAccessible);
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.getByRole('region', { name: 'Key and earlier reviews' }).focus();
  await page.keyboard.press('j');
  await page.waitForURL(`**/reviews/${explanation}`);
  await expect(page.getByText('0 of 3 marked')).toBeVisible();
  await page.keyboard.press('k');
  await page.waitForURL(`**/reviews/${analysis}`);
  await expect(page.getByText('3 of 6 marked')).toBeVisible();
  await expect(page.getByRole('radio').first()).toBeEnabled();
  for (const key of ['1', '1', '1', '1', '1', '1']) await page.keyboard.press(key);
  await expect(page.getByText('6 of 6 marked')).toBeVisible();
  const colleague = await makeAccount(database, false);
  await database.review.create({
    data: {
      writingId: analysis,
      reviewerId: colleague.id,
      selfAssessed: false,
      outcome: 'returned',
      marks: {},
      remarks: [],
      reasons: 'The figures.',
      createdAt: new Date(),
    },
  });
  await page.keyboard.press('s');
  await expect(page.locator('.decide').getByRole('alert')).toContainText('has reviewed this since you opened it');
  await page.reload();
  await expect(page.getByText('6 of 6 marked')).toBeVisible();
  await expect(page.getByLabel('Remark on answer 4')).toHaveValue('Say which rows were written where.');
  await expect(page.getByText('The figures.')).toBeVisible();
  await page.keyboard.press('s');
  await page.waitForURL(`**/reviews/${explanation}`);
  await removeAccount(database, colleague);
});
