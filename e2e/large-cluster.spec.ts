// @slow
import { missedOnGrid } from '#content/families/folder/words/testing/large-traces.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { brokenRule, verdictShowing } from './harness/data/failed-verdict.ts';
import { storeJudged } from './harness/data/stored-work.ts';
import { expect, test } from './harness/test.ts';

test('a learner reads a scene of 25 nodes, and unfolds one by keyboard', async ({
  signedIn: page,
  database,
  account,
}) => {
  const { trace, ...cited } = missedOnGrid;
  const verdict = verdictShowing('logical-clocks', trace, { rule: brokenRule, ...cited });
  const { id } = await storeJudged(database, await someAttempt(database, account.id, { kata: verdict.kata }), verdict);
  await page.goto(`/submissions/${id}/executions/${brokenRule}`);
  const heads = page.locator('.picture-heads');
  await expect(page.getByText(/^Scene: One of 25 nodes is cut off/)).toBeVisible();
  await expect(heads).toContainText('21 nodes');
  await takeScreenshots(page, 'large-cluster', expectAccessible);

  await page.getByRole('button', { name: '4 of 25 nodes shown' }).press('Enter');
  await page.getByRole('button', { name: 'Node 9', exact: true, pressed: false }).press('Space');
  await expect(heads).toContainText('Node 9');
  await expect(page.getByRole('rowheader', { name: 'Node 9' })).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Show all nodes' }).press('Enter');
  await expect(page.getByRole('button', { name: 'All 25 nodes shown' })).toBeFocused();
  await expect(heads.locator('.head')).toHaveCount(25);
});
