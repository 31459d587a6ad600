/** A kata with goals and budgets, from its upload to a pass. @full */
import { zipSync } from 'fflate';
import { thriftyFolder } from '#domain/kata/testing/thrifty-kata.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount, signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const folder = thriftyFolder();
const solution = folder.get('solutions/gossip.ts')!;
/** Every eighth node gossips far too often, but the cluster's bytes stay within their budget. */
const chatty = solution.replace(
  'setTimer(200',
  'setTimer(this.environment.id % 8 === 1 ? 25 + this.environment.id : 200',
);

test.afterEach(async ({ database, account, other }) => {
  for (const person of [other, account]) await removeAccount(database, person);
  await removeCohorts(database);
});

test('a learner sees where a budget broke, and after a pass what the solutions cost', async ({
  signedIn: desk,
  account: instructor,
  other: learner,
  anotherBrowser,
  database,
  installation,
}) => {
  test.slow();
  const cohortId = await makeCohort(database, instructor, learner);

  await test.step('the instructor uploads the kata', async () => {
    await desk.goto(`/cohorts/${cohortId}/course`);
    const buffer = Buffer.from(
      zipSync(Object.fromEntries([...folder].map(([path, text]) => [path, Buffer.from(text)]))),
    );
    const chooser = desk.waitForEvent('filechooser');
    await desk.getByRole('button', { name: 'Upload a ZIP file' }).press('Enter');
    await (await chooser).setFiles({ name: 'kata.zip', mimeType: 'application/zip', buffer });
    await expect(desk.getByText('Fit to set')).toBeVisible({ timeout: 180_000 });
    await expect(desk.locator('main')).not.toContainText(/types of suite.ts|type error/);
  });

  const { slug: kata } = await database.ownKata.findFirstOrThrow({ where: { cohortId } });
  await database.assignment.create({ data: { cohortId, kata, title: 'Zebras', points: 20, partial: true } });
  const laptop = await anotherBrowser();
  await signIn(laptop, installation, learner);
  const workbench = new Workbench(await laptop.newPage());
  const { page } = workbench;

  await test.step('chatty code loses only its goal, and gets a chart and a table', async () => {
    await workbench.open(`/katas/${kata}`, 'timed');
    await workbench.type(chatty);
    await workbench.submit();
    const verdict = await workbench.expectVerdict('failed');
    await expect(verdict).toContainText('it counts 3 of 4 stages');
    await expect(page.getByRole('region', { name: 'Your points' })).toContainText('15 of 20');
    await expect(
      verdict.getByRole('img', { name: /^Messages sent by the costliest node.* limit of 700/ }),
    ).toBeVisible();
    await expect(verdict.getByRole('link', { name: 'Step through' })).toHaveCount(0);
    await takeScreenshots(page, 'budget-broken', expectAccessible);
    await verdict.locator('summary', { hasText: '27 other nodes' }).press('Enter');
    await expect(verdict.getByRole('table', { name: 'The other nodes' }).getByRole('rowheader')).toHaveCount(27);
  });

  await test.step('a run replays the scene, and lists every budget', async () => {
    await page.getByRole('button', { name: /^Run/ }).first().click();
    const run = await workbench.expectRun('ran');
    await expect(run.getByRole('row', { name: /^Few messages/ })).toContainText('too high');
    await expect(workbench.verdict.locator('[data-replay]')).toContainText('It still breaks');
  });

  await test.step('the instructor gets the same picture, also to show in class', async () => {
    const rule = `/cohorts/${cohortId}/rules/${kata}/a`;
    for (const path of [rule, `${rule}/class`]) {
      await desk.goto(path);
      await expect(desk.getByRole('table', { name: 'The costliest nodes' })).toBeVisible();
    }
  });

  await test.step('a pass shows the solutions’ costs', async () => {
    await workbench.type(solution);
    await workbench.submit();
    const verdict = await workbench.expectVerdict('passed');
    await expect(verdict.getByRole('row', { name: /^Few messages/ }).getByRole('cell')).toHaveText([
      /\d+/,
      '700',
      /\d+ to \d+/,
    ]);
    await takeScreenshots(page, 'budget-passed', expectAccessible);
    await workbench.endPassed();
    await page.getByRole('link', { name: 'A ranger sent too many messages' }).click();
    await expect(page.getByRole('table', { name: 'The costliest nodes' })).toBeVisible();
  });
});
