// @full In CI, go.spec.ts passes this kata, and executions.spec.ts steps through it.
import { readFileSync } from 'node:fs';
import { mutantsOf } from '#content/testing/mutants.ts';
import { isFull } from '#contract/testing/depth.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'election-on-etcd';
const correct = readFileSync(new URL(`../content/katas/${kata}/solutions/polling.js`, import.meta.url), 'utf8');
const leadsOn = (await mutantsOf(kata)).find(({ file }) => file === 'waits-for-the-renewal.js')!;

test('a learner sees a leader outlive its lease, steps through it, and runs a fix', async ({
  signedIn: page,
  account,
  database,
}) => {
  test.slow();
  const workbench = new Workbench(page);
  await someAttempt(database, account.id, { kata });
  await workbench.open(`/katas/${kata}?language=javascript`);
  const failed = await workbench.judge(leadsOn.source, 'failed');
  await expect(failed.locator('[data-bar^=lease]').first()).toBeAttached();
  await takeScreenshots(page, 'election-failed', expectAccessible);

  await failed.getByRole('link', { name: 'Step through' }).first().click();
  const current = page.getByRole('listitem').and(page.locator('[aria-current=step]'));
  await expect(current).toBeVisible();
  await page.keyboard.press('v');
  await expect(page.getByText(/leads without a lease that is provably alive/)).toBeVisible();
  await takeScreenshots(page, 'election-execution', expectAccessible);
  await page.keyboard.press('Home');
  await expect(current).toContainText('Starts');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuetext', /^Event 2 of/);
  await page.keyboard.press('Escape');
  await expect(workbench.editor).toBeVisible();

  await workbench.paste(correct);
  await page.keyboard.press("Control+'");
  await expect(await workbench.expectRun('ran')).toContainText('The resource refused a stale write from node A');
  await takeScreenshots(page, 'election-run');

  // payment-variants.spec.ts passes a variant too.
  if (!isFull) return;
  await workbench.submit();
  const passed = await workbench.expectVerdict('passed');
  await expect(
    passed.getByRole('img', { name: /^Resource refuses a write with token \d+ from node A/ }),
  ).toBeAttached();
  await takeScreenshots(page, 'election-passed', expectAccessible);

  await workbench.endPassed();
  const wild = page.getByRole('region', { name: 'In the wild' });
  await expect(wild.getByRole('link', { name: /pull request 9239/ })).toBeVisible();
  await takeScreenshots(page, 'in-the-wild', expectAccessible);
});
