// @slow
import { readFileSync } from 'node:fs';
import { mutantOf } from '#content/testing/mutants.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount, signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { inMinutes } from './harness/data/exam.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'raft-log';
const title = 'Raft log replication';
const solution = readFileSync(new URL(`../content/katas/${kata}/solutions/figure-two.ts`, import.meta.url), 'utf8');
const { source: figureEight } = await mutantOf(kata, 'figure-eight');

test.afterEach(async ({ database, other }) => {
  // A sitting keeps its cohort from being deleted.
  await removeAccount(database, other);
  await removeCohorts(database);
});

test('a learner finds Raft’s log under the election, and passes it in every mode @full', async ({ signedIn: page }) => {
  test.slow();
  const workbench = new Workbench(page);
  await page.goto('/');
  await takeScreenshots(page, 'sequel-home', expectAccessible);
  await page.locator('[data-kata=raft-election] + li').getByRole('link', { name: title }).press('Enter');
  await expect(page.getByRole('main')).toContainText(`Kata 2 · ${title} · The sequel to Raft leader election`);
  await workbench.begin('practice');
  await workbench.judge(figureEight, 'failed');
  await workbench.judge(solution, 'passed');
  await workbench.endPassed();
  const wild = page.getByRole('region', { name: 'In the wild' });
  await expect(wild).toContainText('LogCabin, issue 44');
  await wild.scrollIntoViewIfNeeded();
  await takeScreenshots(page, 'sequel-passed', expectAccessible);

  for (const mode of ['timed', 'from-memory'] as const) {
    await workbench.open(`/katas/${kata}`, mode);
    await workbench.type(solution);
    await workbench.submit();
    await workbench.expectVerdict('passed');
    await workbench.endPassed();
  }
  await page.goto('/katas');
  await expect(page.locator(`[data-kata=${kata}] [data-reached=true]`)).toHaveCount(3);
  await expect(page.locator('[data-kata=raft-election] [data-reached=true]')).toHaveCount(0);
});

test('in an exam on Raft’s log, the mistake of Figure 8 costs only the last stage’s points @full', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  test.slow();
  const cohortId = await makeCohort(database, account, other);
  await page.goto(`/cohorts/${cohortId}/dates`);
  await page.getByLabel('Time zone').fill('UTC');
  await page.getByRole('checkbox', { name: title, exact: true }).check();
  const field = (name: string) => page.getByLabel(`${title}: ${name}`, { exact: true });
  await field('Kind').selectOption('Exam');
  await field('Points').fill('40');
  await field('Partial credit').check();
  for (const [name, wall] of Object.entries({ Opens: inMinutes(-1), Closes: inMinutes(60) })) {
    await field(name).fill(wall.slice(0, 10));
    await field(`${name} at`).fill(wall.slice(11));
  }
  await page.getByRole('button', { name: 'Save course' }).click();
  await expect(page.getByText('Saved.', { exact: true })).toBeVisible();
  await takeScreenshots(page, 'sequel-course');

  const context = await anotherBrowser();
  await signIn(context, installation, other);
  const learner = await context.newPage();
  const workbench = new Workbench(learner);
  await learner.goto('/');
  await learner.getByRole('link', { name: 'Go to the exam', exact: true }).click();
  await learner.getByRole('button', { name: 'Start the exam' }).click();
  await workbench.untilReady();
  await workbench.type(figureEight);
  await workbench.submit();
  await workbench.expectVerdict('failed');

  await page.goto(`/cohorts/${cohortId}`);
  await takeScreenshots(page, 'sequel-board');
  await expect(page.locator(`td[data-stop=${kata}]`)).toContainText('32');
});
