import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { newestOf } from './harness/data/attempts.ts';
import { failedAnHourAgo, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { correct, mutant } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('a learner fails and then passes a timed kata, and their instructor sees both', async ({
  signedIn: page,
  context,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const wrong = mutant('live-vector-in-stamps.ts');
  const cohort = await makeCohort(database, other, account);
  await failedAnHourAgo(database, account, wrong.killedBy, 3);
  const instructor = await (await anotherBrowser()).newPage();
  await signIn(instructor.context(), installation, other);
  const row = instructor.getByRole('row', { name: /Ada Learner/ });
  const stuck = row.getByRole('button', { name: '4 tries, same rule' });
  const workbench = new Workbench(page);
  const bar = page.getByRole('banner');
  const dialog = page.getByRole('dialog');

  await test.step('the learner starts the clock, and does not end it by accident', async () => {
    await page.goto('/katas/logical-clocks');
    await expect(workbench.start).toContainText('20 min');
    await takeScreenshots(page, 'attempt-start', expectAccessible, { thorough: true });
    await workbench.begin('timed');
    await expect(bar).toContainText('Timed, second attempt');
    await expect(bar.getByRole('timer')).toContainText(/^(20:00|19:\d\d)left of 20:00$/);

    await bar.getByRole('button', { name: 'End' }).click();
    await expect(dialog.getByRole('button')).toHaveText(['End anyway', 'Cancel']);
    await takeScreenshots(page, 'attempt-end', expectAccessible);
    await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused();
    await page.keyboard.press('Enter');
  });

  await test.step('the learner breaks the same rule again, and the instructor sees that and grants time', async () => {
    await instructor.goto(`/cohorts/${cohort}`);
    const title = (await findShippedRule('logical-clocks', wrong.killedBy))!.title.replaceAll('`', '');
    await expect(await workbench.judge(wrong.source, 'failed')).toContainText(title);
    await expect(stuck).toBeVisible();
    await instructor.getByRole('button', { name: 'More time for Ada Learner' }).click();
    await instructor.getByRole('dialog').getByRole('button', { name: 'Add minutes' }).click();
    await expect(bar).toContainText('10 min added by Ada Learner');
  });

  await test.step('the learner takes a hint and passes, and the instructor sees that it counts', async () => {
    await workbench.prompt.getByRole('tab', { name: /Hints/ }).click();
    await workbench.prompt.getByRole('button', { name: 'Show hint 1 of' }).click();
    await expect(workbench.prompt).toContainText('recorded with the attempt, but never scored. Used so far: 1.');
    await workbench.judge(correct, 'passed');
    const result = workbench.verdict.locator('[data-result=passed]');
    await expect(result).toContainText(/Passed in \d:\d\d of 30:00.*1 hint used\./);
    await workbench.expectSaved('saved');
    await takeScreenshots(page, 'attempt-passed', expectAccessible);
    const attempt = await newestOf(database, account);
    expect(attempt).toMatchObject({ mode: 'timed', end: null });
    expect(await database.hintUse.count({ where: { attemptId: attempt.id } })).toBe(1);
    await expect(stuck).toBeHidden();
    await expect(row.getByRole('gridcell').first()).toHaveAccessibleName(/^partly met, 0 of 1 point, needs/);
    await row.getByRole('link').click();
    await expect(instructor.getByRole('region', { name: 'Course' })).toContainText(/5 tries, best time \d:\d\d/);
    await instructor.context().close();
  });

  await test.step('the learner finishes, once the server can be reached', async () => {
    await expect(bar.getByRole('button')).toHaveText([/^Run/, /^Submit/, 'Finish']);
    await context.setOffline(true);
    await bar.getByRole('button', { name: 'Finish' }).click();
    await expect(dialog).toContainText('Couldn’t reach the server.');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await context.setOffline(false);
    await bar.getByRole('button', { name: 'Finish' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Lamport and vector clocks, passed');
    await page.getByRole('link', { name: 'Back to the kata' }).click();
    await expect(workbench.start).toContainText(
      /Timed, second attempt\. You ended the attempt; 2 submissions judged\. Passed in/,
    );
    const attempt = await newestOf(database, account);
    expect(attempt.end).toBe('handed_in');
    expect(await database.submission.count({ where: { attemptId: attempt.id } })).toBe(2);
  });
});
