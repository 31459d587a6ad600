/** Homework without a clock, late credit and an exemption, as instructor and learner see them. @slow */
import { takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { correctElection } from './harness/data/sources.ts';
import { CoursePage } from './harness/pages/course.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const daysOn = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

test.afterEach(({ database }) => removeCohorts(database));

test('a late pass in practice earns its percentage, and an exemption leaves the total', async ({
  page: learner,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const cohortId = await makeCohort(database, account, other);
  const removed = ['logical-clocks', 'outage-postmortem', 'raft-election'].map((kata) => ({ kata, isSet: false }));
  const payments = {
    kata: 'idempotent-payments',
    title: 'Week 1',
    points: 10,
    timed: false,
    due: `${daysOn(-9)}T23:59`,
  };
  await database.assignment.createMany({ data: [...removed, payments].map((row) => ({ ...row, cohortId })) });
  const page = await (await anotherBrowser()).newPage();
  await signIn(page.context(), installation, account);
  await signIn(learner.context(), installation, other);
  const course = new CoursePage(page);
  const controls = course.form.locator('form').locator('input, select, button, summary').visible();

  await test.step('the outage kata’s form shows thirteen controls, and sums up the rest', async () => {
    await page.goto(`/cohorts/${cohortId}/course`);
    await page.getByRole('button', { name: 'Add assignment' }).click();
    await course.field('Kata').selectOption('outage-postmortem');
    await course.fill({ Due: daysOn(7) });
    await expect(controls).toHaveCount(13);
    await course.unfold();
    await course.fill({ 'Partial credit': true, 'Late work earns': '50' });
    await expect(course.form).toContainText('Work counts by its marks, with or without a clock, and at 50% if late');
    await takeScreenshots(page, 'homework-form-outage');
    await course.form.getByRole('button', { name: 'Cancel' }).click();
  });

  await test.step('a coding kata’s form shows sixteen controls, and folds the languages and the clock', async () => {
    await page.getByRole('button', { name: 'Add assignment' }).click();
    await course.field('Kata').selectOption('raft-election');
    await course.fill({ Title: 'Week 2', Points: '20', Due: daysOn(-2), 'Late work earns': '75 %' });
    await expect(controls).toHaveCount(16);
    await takeScreenshots(page, 'homework-form');
    await course.unfold();
    await expect(course.field('Against the clock')).not.toBeChecked();
    await takeScreenshots(page, 'homework-form-unfolded');
    await course.save('Added the assignment.');
  });

  await test.step('the learner passes in practice, and sees the sum', async () => {
    await learner.goto('/katas/raft-election');
    const points = learner.getByRole('region', { name: 'Your points' });
    await expect(points).toContainText('Late work earns 75%');
    await takeScreenshots(learner, 'homework-start');
    const workbench = new Workbench(learner);
    await workbench.open('/katas/raft-election');
    await workbench.judge(correctElection, 'passed');
    await expect(points).toContainText('15 of 20 points');
    await expect(points).toContainText('75% of 20 points gained late');
    await takeScreenshots(learner, 'homework-passed');
    await learner.goto('/katas/raft-election/passed');
    await takeScreenshots(learner, 'homework-solutions');
  });

  await test.step('the instructor exempts the learner from the other homework', async () => {
    await page.goto(`/cohorts/${cohortId}/learners/${other.id}`);
    await page.getByRole('button', { name: 'Adjust' }).click();
    await page.getByRole('combobox', { name: 'Assignment' }).selectOption({ label: 'Week 1' });
    await page.getByLabel('Exempt').check();
    await page.getByLabel('Reason').fill('You were ill that week.');
    await takeScreenshots(page, 'homework-exempting');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expect(page.getByRole('region', { name: 'Course' })).toContainText('15 of 20 points');
    await takeScreenshots(page, 'homework-learner');
    await page.goto(`/cohorts/${cohortId}`);
    await expect(page.locator(`[data-learner="${other.id}"]`)).toContainText(/exempt.*15of 20/);
    await takeScreenshots(page, 'homework-board');
    await learner.goto('/');
    await expect(learner.getByRole('region', { name: /^Your course/ })).toContainText('15 of 20 points');
    await takeScreenshots(learner, 'homework-home');
  });
});
