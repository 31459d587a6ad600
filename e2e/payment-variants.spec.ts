// @slow
import { readFileSync } from 'node:fs';
import { mutantsOf } from '#content/testing/mutants.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { passCodingKatas } from './harness/data/completion.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const redis = 'payments-on-redis';
const dynamoDb = 'payments-on-dynamodb';
const solutionOf = (kata: string, file: string): string =>
  readFileSync(new URL(`../content/katas/${kata}/solutions/${file}`, import.meta.url), 'utf8');

test.afterEach(({ database }) => removeCohorts(database));

test('a learner finds DynamoDB under payments, passes without an argument, and sees who else missed the bonus', async ({
  signedIn: page,
}) => {
  const workbench = new Workbench(page);
  await page.goto('/');
  await page
    .locator('[data-kata=idempotent-payments]')
    .getByRole('link', { name: /on DynamoDB$/ })
    .click();
  await workbench.pick('JavaScript');
  await takeScreenshots(page, 'dynamodb-start');
  await workbench.begin('timed');
  await takeScreenshots(page, 'dynamodb-workbench');
  await expect(await workbench.judge(solutionOf(dynamoDb, 'plain.js'), 'passed')).toContainText('Bonus missed');
  await workbench.endPassed();
  await expect(page.getByRole('region', { name: 'In the wild' })).toContainText('issue 1038');
  await takeScreenshots(page, 'dynamodb-passed');
});

test('a learner steps through a failover on Redis, and their pass counts for Fluent and on the board @full', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, other, account);
  await passCodingKatas(database, account, { bothClocks: true });
  const workbench = new Workbench(page);
  await workbench.open(`/katas/${redis}`, 'timed');
  const trusting = (await mutantsOf(redis)).find(({ file }) => file === 'no-downstream-key.ts')!;
  const failed = await workbench.judge(trusting.source, 'failed');
  await expect(failed).toContainText(/failover/i);
  await takeScreenshots(page, 'redis-failed', expectAccessible);
  await failed.getByRole('link', { name: 'Step through' }).first().click();
  await expect(page.getByRole('region', { name: 'Execution events' })).toContainText('Fails over');
  await page.keyboard.press('Escape');
  await expect(workbench.editor).toBeVisible();

  await workbench.paste(solutionOf(redis, 'takes-over.ts'));
  await page.keyboard.press("Control+'");
  await workbench.expectRun('ran');
  await workbench.submit();
  await expect(await workbench.expectVerdict('passed')).toContainText('Bonus passed');
  await workbench.endPassed();
  await expect(page.getByRole('region', { name: 'In the wild' })).toContainText('Redis, issue 6062');
  await takeScreenshots(page, 'redis-passed', expectAccessible);

  await page.goto('/standing');
  const fluent = page.getByRole('region', { name: 'Fluent' });
  await expect(fluent.locator('[data-kata=raft-election]')).toContainText('Pass it against the clock in Python');
  await expect(fluent).toContainText('1 of 4 katas done');
  await expect(fluent.locator('[data-kata=idempotent-payments]')).toHaveCount(0);

  const context = await anotherBrowser();
  await signIn(context, installation, other);
  const instructor = await context.newPage();
  await database.assignment.create({ data: { cohortId: cohort, kata: redis, points: 40 } });
  await instructor.goto(`/cohorts/${cohort}`);
  await expect(instructor.getByRole('columnheader')).toContainText(['Payments', 'Redis', 'Postmortems']);
  await expect(instructor.getByRole('gridcell', { name: /^met, 40 of 40 points/ })).toBeVisible();
  await takeScreenshots(instructor, 'board-variants', expectAccessible);
});

for (const kata of [redis, dynamoDb])
  test(`a learner passes ${kata} from memory @full`, async ({ signedIn: page }) => {
    const workbench = new Workbench(page);
    await workbench.open(`/katas/${kata}?language=javascript`, 'from-memory');
    await expect(workbench.text).toContainText('handlePayment');
    await takeScreenshots(page, `${kata}-from-memory`);
    await workbench.type(solutionOf(kata, 'plain.js'));
    await workbench.submit();
    await workbench.expectVerdict('passed');
    await workbench.endPassed();
  });
