// @slow
import { sentenceCases } from '#content/testing/sentence-cases.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { sentence } from './harness/data/cohort.ts';
import { passedVerdict, storeJudged } from './harness/data/stored-work.ts';
import { expectMarkable } from './harness/pages/analysis-desk.ts';
import { expect, test } from './harness/test.ts';

test('the page counts sentences as the server does @full', async ({ signedIn: page }) => {
  await page.goto('/explanations/raft-election');
  const field = page.getByRole('textbox', { name: 'Your sentence' });
  await expect(field).toBeEditable();
  for (const [text, sentences] of sentenceCases.filter((_, index) => index % byDepth(5, 1) === 0)) {
    await field.fill(text);
    await expect(field).toHaveValue(text);
    const counted = sentences === 1 ? '1 sentence, ' : `${sentences} sentences, `;
    await expect(page.locator('[data-count]'), text).toContainText(counted);
  }
});

test('a lone learner writes, checks and revises the sentence on the page after a pass', async ({
  signedIn: page,
  account,
  database,
}) => {
  const kata = 'raft-election';
  await storeJudged(database, await someAttempt(database, account.id, { kata }), { ...passedVerdict, kata });
  const section = page.getByRole('region', { name: 'In one sentence' });
  const field = section.getByRole('textbox');
  const filled = page.getByRole('main').locator('.btn-primary');
  const submitAndCheck = async (text: string, keys: string) => {
    await field.fill(text);
    await expect(filled).toHaveText([/^Submit sentence/]);
    await field.press('Control+Enter');
    await expectMarkable(page);
    await expect(section).toBeFocused();
    await page.keyboard.type(keys);
    await expect(filled).toHaveText(['Finish check']);
  };

  const response = await page.goto(`/explanations/${kata}`);
  expect(await response!.text()).not.toContain('its vote is on disk before it is sent');
  await submitAndCheck(sentence, '131');
  await expect(section).toContainText('its vote is on disk before it is sent');
  await takeScreenshots(page, 'sentence-check', expectAccessible);
  await filled.click();
  await expect(field).toHaveValue(sentence);
  await submitAndCheck(sentence.replace('.', ', even after a crash.'), '111');
  await filled.click();
  await expect(section.locator('[data-state=accepted]')).toBeVisible();
  await expect(page).toHaveURL(`/katas/${kata}/passed#sentence`);
  await expect(filled).toHaveAttribute('href', /^\/katas\//);
});
