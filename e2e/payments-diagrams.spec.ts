// @slow
import type { Page } from '@playwright/test';
import { mutantOf } from '#content/testing/mutants.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

/** Submits a mutant, and opens its counterexample where the rule breaks. */
async function stepThrough(page: Page, kata: string, mutant: string, name: string): Promise<Workbench> {
  test.slow();
  const { source, language } = await mutantOf(kata, mutant);
  const workbench = new Workbench(page);
  await workbench.open(`/katas/${kata}`);
  if (language === 'javascript') await workbench.choose(language);
  const failed = await workbench.judge(source, 'failed');
  await takeScreenshots(page, `payments-${name}-verdict`);
  await failed.getByRole('link', { name: 'Step through' }).first().click();
  // The viewer lists all events if the step at which it opens is not a call. A click before it is ready does nothing.
  await expect(async () => {
    await page.getByRole('button', { name: 'Calls', exact: true }).click();
    await expect(page.locator('.calls [aria-current=step]')).toBeVisible({ timeout: 1000 });
  }).toPass();
  await page.keyboard.press('v');
  await takeScreenshots(page, `payments-${name}`, expectAccessible);
  return workbench;
}

const call = (page: Page, text: string) => page.locator('.calls tr', { hasText: text }).first();
const sign = (page: Page, name: string) => page.locator(`.viewer [data-sign=${name}]`).first();
const state = (page: Page) => page.getByRole('region', { name: 'State tables' });

test('a learner sees what a failover undid @full', async ({ signedIn: page }) => {
  await stepThrough(page, 'payments-on-redis', 'no-downstream-key', 'failover');
  await expect(call(page, 'SET NX')).toContainText('PX 24 h');
  await expect(sign(page, 'restart')).toHaveText('failover');
  await call(page, 'Redis fails over').click();
  await expect(state(page)).toContainText('The new primary never received A’s claim');
});

test('a learner sees which write removed a time to live, also in a run @full', async ({ signedIn: page }) => {
  const workbench = await stepThrough(page, 'payments-on-redis', 'answer-removes-the-ttl', 'no-ttl');
  await expect(sign(page, 'endless')).toHaveText('never expires');
  await expect(state(page)).toContainText('has no time to live');
  await page.keyboard.press('Escape');
  await expect(workbench.editor).toBeVisible();
  await page.keyboard.press("Control+'");
  const report = await workbench.expectRun('ran');
  await report.getByText('Events as a table').click();
  const write = report.getByRole('row', { name: /SET IFEQ/ });
  await expect(write).toContainText('never expires');
  await write.scrollIntoViewIfNeeded();
  await takeScreenshots(page, 'payments-run-on-redis');
});

test('a learner sees a write arrive twice and fail its own condition @full', async ({ signedIn: page }) => {
  await stepThrough(page, 'payments-on-dynamodb', 'refuses-its-own-claim', 'repeated-write');
  await expect(call(page, 'putItem again')).toContainText('condition failed');
  await call(page, 'reply lost').click();
  await expect(state(page)).toContainText('The write took effect, but its answer is lost.');
});

test('a learner sees an item that has expired but is still there @full', async ({ signedIn: page }) => {
  await stepThrough(page, 'payments-on-dynamodb', 'expired-item-blocks-the-claim', 'expired-item');
  await expect(sign(page, 'expired')).toHaveText('expired, but still there');
  await expect(state(page)).toContainText('DynamoDB has not deleted it yet');
});

test('a learner sees what a stale read missed @full', async ({ signedIn: page }) => {
  await stepThrough(page, 'payments-on-dynamodb', 'decides-from-a-stale-read', 'stale-read');
  await call(page, 'stale: misses').click();
  await expect(state(page)).toContainText('The read is stale');
});

test('a learner tells a lock from the entry that it guards @full', async ({ signedIn: page }) => {
  await stepThrough(page, 'payments-on-redis', 'no-second-look-under-the-lock', 'lock');
  await expect(call(page, 'DELEX IFEQ')).toContainText('on lock:order-81');
  await expect(state(page)).toContainText('Redis, entry:order-81');
});

test('a learner sees an answer arrive after the payment has finished @full', async ({ signedIn: page }) => {
  await stepThrough(page, 'payments-on-dynamodb', 'takes-over-a-finished-item', 'late-answer');
  await expect(page.locator('.viewer')).toContainText('but that answer only arrived at');
});
