// @slow
import { findRule } from '#content/kata-files/read-rules.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { cohortName, failedAnHourAgo, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { brokenRule } from './harness/data/failed-verdict.ts';
import { expect, test } from './harness/test.ts';

// `signedIn` is the operator and instructor, and `other` is a learner.
test.use({ operator: true });
test.afterEach(({ database }) => removeCohorts(database));

// attempt-journey.spec.ts also grants minutes, and the database tests archive a cohort.
test('an instructor sees who is at work and gives them minutes, which they see at once @full', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account, other);
  const context = await anotherBrowser();
  await signIn(context, installation, other);
  const learner = await context.newPage();
  await learner.goto('/katas/outage-postmortem/github-2018-10-21');
  await learner.getByRole('button', { name: 'Start the 60-minute clock' }).click();
  await expect(learner.getByText(/^(59|60):/).first()).toBeVisible();
  await page.goto(`/cohorts/${cohort}`);
  const row = page.locator('[data-attempt]');
  await expect(row).toContainText('GitHub, 21 October 2018, timed');
  await expect(row.getByRole('timer')).toHaveText(/^(59|60):\d\d left$/);
  await row.getByRole('button', { name: 'Grant minutes to Ada Learner' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Minutes to add').fill('15');
  await dialog.getByRole('button', { name: 'Grant minutes' }).click();
  await expect(row).toContainText('15 min added');
  await expect(row.getByRole('timer')).toHaveText(/^7\d:\d\d left$/);
  await expect(learner.getByText(/15 min added by Ada Learner/)).toBeVisible();
  await page.getByText('Archive', { exact: true }).click();
  await page.getByRole('button', { name: 'Archive cohort' }).click();
  await expect(dialog).toContainText(/1 learner become final.*waiting for a verdict:Ada Learner/);
  await takeScreenshots(page, 'archive-dialog', expectAccessible);
  await page.getByRole('dialog').getByRole('button', { name: 'Archive' }).click();
  await expect(page.getByRole('button', { name: 'Restore cohort' })).toBeVisible();
  await expect(row).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Final grades' })).toContainText('Ada Learner');
  await takeScreenshots(page, 'final-grades', expectAccessible);
  await page.goto('/cohorts');
  await expect(page.getByRole('row', { name: new RegExp(cohortName) })).toContainText('Archived');
  await takeScreenshots(page, 'cohorts', expectAccessible);
  await context.close();
});

test('a learner who joins appears on the instructor’s open page, with the rule that they keep breaking', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account);
  await page.goto(`/cohorts/${cohort}`);
  const joinLink = await page.getByRole('link', { name: /^\/join\// }).getAttribute('href');
  const context = await anotherBrowser();
  await signIn(context, installation, other);
  const learner = await context.newPage();
  await learner.goto(joinLink!);
  await learner.getByRole('button', { name: 'Join cohort' }).click();
  await expect(learner.getByText(/^You’ve joined /)).toBeFocused();
  await expect(learner.getByRole('main').getByRole('heading')).toHaveText(cohortName);
  await takeScreenshots(learner, 'joined');
  await learner.reload();
  await expect(learner.getByRole('main')).toContainText('You’re already in this cohort.');
  await expect(learner.getByRole('link', { name: 'Go to katas' })).toBeVisible();
  const row = page.getByRole('row', { name: /Ada Learner/ });
  await expect(row).toContainText('not met');

  await failedAnHourAgo(database, other, brokenRule, 4);
  await someAttempt(database, other.id, {
    mode: 'timed',
    limitSeconds: 7200,
    deadlineAt: new Date(Date.now() + 3_600_000),
  });
  const listed = { name: 'Ada Learner', email: other.email, section: 'Lab 2', code: other.id, invitedAt: new Date() };
  await database.invitation.create({ data: { cohortId: cohort, accountId: other.id, ...listed } });
  await page.reload();
  const reason = row.getByRole('button', { name: '4 tries, same rule' });
  await expect(reason).toBeVisible();
  await reason.focus();
  const title = (await findRule('logical-clocks', brokenRule))!.title.replaceAll('`', '');
  await expect(page.getByRole('tooltip', { name: `broke “${title}”` })).toBeVisible();
  await expect(page.getByRole('link', { name: title })).toHaveAttribute('href', new RegExp(`/${brokenRule}$`));
  await takeScreenshots(page, 'cohort', expectAccessible, { bothLooks: true });

  await page.getByRole('button', { name: 'Stuck 1' }).click();
  await page.getByRole('combobox', { name: 'Section' }).selectOption('Lab 2');
  await expect(row.getByRole('link')).toHaveAttribute('href', /show=stuck&section=Lab\+2$/);
  await row.getByRole('link').press('Enter');
  await expect(page).toHaveURL(`/cohorts/${cohort}/learners/${other.id}?show=stuck&section=Lab+2`);
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Stuck 1' })).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('combobox', { name: 'Section' })).toHaveValue('Lab 2');
  await context.close();
});
