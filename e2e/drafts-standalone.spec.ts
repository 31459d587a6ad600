// @slow
import type { Page } from '@playwright/test';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { returnedAnalysis } from './harness/data/returned-analysis.ts';
import { answersOf, expectMarkable, savedOf } from './harness/pages/analysis-desk.ts';
import { expect, test } from './harness/test.ts';

const hostile =
  '<img src=x onerror="document.title=1"><script>document.title=1</script> \u202Eevil\u202C [x](javascript:alert(1))';

/** Over every field's limit. Drawing it takes seconds. */
const longWord = 'x'.repeat(byDepth(10_001, 100_000));

test('the site refuses an explanation of two sentences, and accepts one sentence', async ({ signedIn: page }) => {
  await page.goto('/explanations/raft-election');
  const field = page.getByRole('textbox', { name: 'Your sentence' });
  await field.fill('A leader needs a majority. No node votes twice in a term.');
  await expect(page.locator('[data-count]')).toHaveText('2 sentences, 12 words (6–60 allowed)');
  await page.getByRole('button', { name: /Submit/ }).click();
  await expect(page.getByRole('main').getByRole('alert')).toHaveText(
    'Write exactly one sentence. You have 2. Your text is still here.',
  );
  await page.reload();
  await expect(field).toHaveValue('A leader needs a majority. No node votes twice in a term.');
  await takeScreenshots(page, 'explanation', expectAccessible);
  await field.fill('A leader needs a majority, majorities share a node, and no node votes twice in a term.');
  await page.getByRole('button', { name: /Submit/ }).click();
  await expect(page.getByText('Ready to check')).toBeVisible();
  await expect(field).toHaveCount(0);
});

test('a learner resubmits a text that fell short, and a refused text stays in the field', async ({
  signedIn: page,
  account,
  database,
}) => {
  const writingId = await returnedAnalysis(database, account);
  await database.review.deleteMany({ where: { writingId } });
  await page.goto(`/writings/${writingId}`);
  await expectMarkable(page);
  for (let line = 0; line < 6; line += 1) await page.keyboard.press('3');
  await page.getByRole('button', { name: 'Finish check' }).click();
  await page.getByRole('link', { name: 'Revise' }).click();
  const second = answersOf(page).nth(1);
  await expect(second).toBeEditable();
  await second.fill(`${hostile}${goodGithubAnalysis.answers[1]}`);
  await page.reload();
  await expect(second).toHaveValue(`${hostile}${goodGithubAnalysis.answers[1]}`);
  await second.fill(`${hostile}${goodGithubAnalysis.answers[1]}${longWord}`);
  await expect(page.locator('[data-check=size]')).toContainText('the limit is 10,000');
  await second.press('End');
  await page.keyboard.type('xx');
  // With kerning, a word this long took most of a minute, which is longer than a test waits.
  await second.fill(`${hostile}${goodGithubAnalysis.answers[1]}`);
  await takeScreenshots(page, 'writing-again', expectAccessible);
  await page.keyboard.press('Control+Enter');
  await expect(page.getByText('Ready to check')).toBeVisible();
  const shown = page.locator('#answer-2');
  await expect(shown).toContainText('<img src=x onerror="document.title=1">');
  await expect(shown).toContainText('⟨U+202E⟩evil');
  await expect(shown.locator('img, script, a')).toHaveCount(0);
  expect(await page.title()).not.toBe('1');
});

// review-drafts.spec.ts also follows a draft to another browser, and reviews.spec.ts hands a text in again.
test('a learner revises a returned analysis in two browsers, and submits it @full', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  database,
}) => {
  const again = `/writings/${await returnedAnalysis(database, account)}/again`;
  const begun = `Begun at home. ${goodGithubAnalysis.answers[1]}`;
  await page.goto(again);
  await expect(answersOf(page).nth(1)).toBeEditable();
  await expect(page.locator('[data-saved=clean]')).toContainText('No changes');
  await answersOf(page).nth(1).fill(begun);
  await expect(savedOf(page)).toHaveAttribute('data-revision', '1');
  await takeScreenshots(page, 'writing-again-saved', expectAccessible);

  const elsewhere = await anotherBrowser();
  await signIn(elsewhere, installation, account);
  const other = await elsewhere.newPage();
  await test.step('a second browser continues the draft', async () => {
    await other.goto(again);
    await expect(answersOf(other).nth(1)).toHaveValue(begun);
    await expect(answersOf(other).nth(1)).toBeEditable();
    await answersOf(other).nth(1).fill(`${begun} Gone on with at work.`);
    await expect(savedOf(other)).toHaveAttribute('data-revision', '2');
  });

  await test.step('the outdated first browser submits nothing that it does not show', async () => {
    await page.keyboard.press('Control+Enter');
    await expect(page.locator('.desk-write').getByRole('alert')).toContainText('Your work was changed elsewhere.');
    await expect(answersOf(page).nth(1)).toHaveValue(`${begun} Gone on with at work.`);
  });

  await test.step('the learner merges conflicting answers one by one, and nothing is overwritten', async () => {
    await page.context().setOffline(true);
    await answersOf(page).nth(1).fill(`${begun} At home again.`);
    await expect(page.locator('.desk-write').getByRole('alert')).toHaveCount(0);
    await expect(page.locator('[data-saved=offline]')).toBeVisible();
    await expect(page.getByText('Offline. Your work is kept in this browser.')).toHaveCount(2);
    await takeScreenshots(page, 'writing-again-offline', expectAccessible);
    await answersOf(other).nth(1).fill(`${begun} Later at work.`);
    await expect(savedOf(other)).toHaveAttribute('data-revision', '3');
    await page.context().setOffline(false);
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('This analysis was changed elsewhere');
    await expect(page.locator('[data-saved=diverged]')).toContainText('Changed elsewhere');
    await takeScreenshots(page, 'writing-again-diverged', expectAccessible);
    await dialog.getByRole('button', { name: 'Both' }).click();
    await dialog.getByRole('button', { name: 'Keep selected' }).click();
    await expect(answersOf(page).nth(1)).toHaveValue(/Later at work\.\n\n[^]*At home again\.$/);
    await expect(savedOf(page)).toHaveAttribute('data-revision', '4');
  });

  await test.step('the second browser catches up when the learner returns, and submits', async () => {
    await other.evaluate(() => window.dispatchEvent(new Event('focus')));
    await expect(answersOf(other).nth(1)).toHaveValue(/At home again\.$/);
    await other.keyboard.press('Control+Enter');
    await other.waitForURL(/\/writings\/[^/]+$/);
    await expect(other.locator('#answer-2')).toContainText('Later at work.');
    expect(await database.standaloneDraft.count({ where: { accountId: account.id } })).toBe(0);
  });

  await test.step('a browser that is still open reports the submission, and revives no draft', async () => {
    await answersOf(page).nth(1).fill('Too late.');
    await expect(page.locator('[data-over]')).toBeInViewport();
    await expect(page.locator('[data-over]')).toContainText('This has already been submitted.');
    await expect(answersOf(page).nth(1)).not.toBeEditable();
    await expect(page.locator('[data-saved=ended]')).toContainText('Not included');
    await takeScreenshots(page, 'writing-again-over', expectAccessible);
    await page.getByRole('link', { name: 'View status' }).click();
    await expect(page.getByText('View newer version')).toBeVisible();
    expect(await database.standaloneDraft.count({ where: { accountId: account.id } })).toBe(0);
  });
  await elsewhere.close();
});

// review-drafts.spec.ts also takes a standalone draft offline and to another browser, and draft-tabs.spec.ts follows a tab.
test('an explanation begun offline is kept, saved once online, and followed by the next tab @full', async ({
  signedIn: page,
  context,
  anotherBrowser,
  installation,
  account,
}) => {
  const path = '/explanations/raft-election';
  const field = (of: Page) => of.getByRole('textbox', { name: 'Your sentence' });
  await page.goto(path);
  await expect(field(page)).toBeEditable();
  await context.setOffline(true);
  await field(page).fill('A leader needs a majority.');
  await expect(page.locator('[data-saved=offline]')).toContainText('Offline');
  await takeScreenshots(page, 'explanation-offline', expectAccessible);
  await page.getByRole('button', { name: /Submit/ }).click();
  await expect(page.getByRole('main').getByRole('alert')).toContainText('Couldn’t reach the server.');
  await expect(field(page)).toHaveValue('A leader needs a majority.');
  await context.setOffline(false);
  await expect(savedOf(page)).toHaveAttribute('data-revision', '1');

  const elsewhere = await anotherBrowser();
  await signIn(elsewhere, installation, account);
  const other = await elsewhere.newPage();
  await other.goto(path);
  await expect(field(other)).toHaveValue('A leader needs a majority.');
  await elsewhere.close();

  const tab = await context.newPage();
  await tab.goto(path);
  await expect(field(tab)).toBeEditable();
  await field(page).fill('A leader needs a majority, and no node votes twice.');
  await expect(savedOf(page)).toHaveAttribute('data-revision', '2');
  await expect(field(tab)).toHaveValue('A leader needs a majority, and no node votes twice.');
  await takeScreenshots(tab, 'explanation-saved', expectAccessible);

  await field(tab).fill(longWord);
  await expect(savedOf(tab)).toHaveAttribute('data-revision', '3');
  await tab.getByRole('button', { name: /Submit/ }).click();
  await expect(tab.getByRole('main').getByRole('alert')).toHaveText(
    'This is too long for one sentence. Your text is still here.',
  );
  await expect(field(tab)).toHaveValue(longWord);
  await field(tab).fill('A leader needs a majority, majorities share a node, and no node votes twice in a term.');
  await tab.getByRole('button', { name: /Submit/ }).click();
  await expect(tab.getByText('Ready to check')).toBeVisible();
});
