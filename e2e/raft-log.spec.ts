// @slow
import { readFileSync } from 'node:fs';
import { mutantsOf } from '#content/testing/mutants.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'raft-log';
const mended = readFileSync(new URL(`../content/katas/${kata}/solutions/figure-two.ts`, import.meta.url), 'utf8');
const figureEight = (await mutantsOf(kata)).find(({ file }) => file === 'figure-eight.ts')!;

test('a learner fails on Figure 8, steps through the logs to the lost entry, and passes', async ({
  signedIn: page,
  account,
  database,
}) => {
  test.slow();
  const workbench = new Workbench(page);
  await someAttempt(database, account.id, { kata });
  await workbench.open(`/katas/${kata}?language=typescript`);
  const failed = await workbench.judge(figureEight.source, 'failed');
  await expect(failed).toContainText('Lost: entry 1, “a” of term 1');
  await takeScreenshots(page, 'raft-log-failed', expectAccessible);

  await failed.getByRole('link', { name: 'Step through' }).first().click();
  const step = page.getByRole('listitem').and(page.locator('[aria-current=step]'));
  const picture = page.getByRole('region', { name: 'Execution diagram' });
  const log = (node: number) => picture.getByRole('row', { name: `Node ${node}` });
  const box = (node: number) => log(node).getByRole('img');
  const commitIndex = (node: number) => log(node).getByRole('cell').last();

  await expect(step).toContainText('commits “a” of term 1');
  await expect(box(0)).toHaveAccessibleName('“a” of term 1, committed');
  await expect(commitIndex(0)).toHaveText('1');
  await expect(log(2)).toContainText('down, on disk');
  await expect(box(2)).toHaveAccessibleName('“b” of term 2');

  await page.keyboard.press('ArrowLeft');
  await expect(commitIndex(0)).toHaveText('0');
  await expect(box(1)).toHaveAccessibleName('“a” of term 1');
  await page.keyboard.press('ArrowLeft');
  await expect(step).toContainText('leads term 3');
  await expect(box(1)).toHaveCount(0);

  await page.keyboard.press('v');
  await expect(log(2)).toContainText('leader, term 4');
  await expect(box(0)).toHaveAccessibleName('“a” of term 1, committed, lost');
  await takeScreenshots(page, 'raft-log-execution', expectAccessible, { bothLooks: true });
  await page.keyboard.press('ArrowLeft');
  await expect(step).toContainText('node 2’s log ends in term 2 and its own in term 1');
  await expect(picture).not.toContainText('Lost:');

  await page.keyboard.press('Escape');
  await expect(workbench.editor).toBeVisible();
  await workbench.judge(mended, 'passed');
  await takeScreenshots(page, 'raft-log-passed');
});
