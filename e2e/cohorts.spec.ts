// @slow
import { findShippedRule } from '#content/testing/shipped-rule.ts';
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
  await row.getByRole('button', { name: 'More time for Ada Learner' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Minutes').fill('15');
  await takeScreenshots(page, 'more-time', expectAccessible);
  await dialog.getByRole('button', { name: 'Add minutes' }).click();
  await expect(row).toContainText('15 min added');
  await expect(row.getByRole('timer')).toHaveText(/^7\d:\d\d left$/);
  await expect(learner.getByText(/15 min added by Ada Learner/)).toBeVisible();
  await row.getByRole('button', { name: 'More time for Ada Learner' }).click();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('ArrowDown');
  await dialog.getByLabel('Percent of the limit').fill('50');
  await takeScreenshots(page, 'more-time-always', expectAccessible);
  await page.keyboard.press('Enter');
  await expect(row.getByRole('timer')).toHaveText(/^10\d:\d\d left$/);
  await expect(learner.getByText(/45 min added by Ada Learner/)).toBeVisible();
  await page.getByRole('button', { name: 'Rename cohort' }).click();
  await expect(dialog.getByLabel('Cohort name')).toBeFocused();
  await dialog.getByLabel('Cohort name').fill(`${cohortName}, renamed`);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(`${cohortName}, renamed`);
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

test('an instructor sees a learner join and get stuck, adjusts their points, appoints an assistant and copies the course', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account);
  const homework = { kata: 'logical-clocks', title: 'Week 1', points: 10, due: '2098-03-12T12:00' };
  await database.assignment.create({ data: { cohortId: cohort, ...homework } });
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
  const title = (await findShippedRule('logical-clocks', brokenRule))!.title.replaceAll('`', '');
  await expect(page.getByRole('tooltip', { name: `broke “${title}”` })).toBeVisible();
  await expect(page.getByRole('link', { name: title })).toHaveAttribute('href', new RegExp(`/${brokenRule}$`));
  await takeScreenshots(page, 'cohort', expectAccessible, { bothLooks: true });

  await page.getByRole('button', { name: 'Need help 1' }).click();
  await page.getByRole('combobox', { name: 'Section' }).selectOption('Lab 2');
  await expect(row.getByRole('link')).toHaveAttribute('href', /show=stuck&section=Lab\+2$/);
  await row.getByRole('link').press('Enter');
  await expect(page).toHaveURL(`/cohorts/${cohort}/learners/${other.id}?show=stuck&section=Lab+2`);
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Need help 1' })).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('combobox', { name: 'Section' })).toHaveValue('Lab 2');

  const dialog = page.getByRole('dialog');
  await test.step('the results offer Adjust for those who made the same mistake', async () => {
    await page.getByRole('link', { name: 'Results of Week 1' }).click();
    const mistake = page.getByRole('listitem').filter({ hasText: '1 learner, 10 points lost' });
    await expect(mistake).toBeVisible();
    await takeScreenshots(page, 'results', expectAccessible);
    await mistake.getByRole('button', { name: 'Adjust' }).click();
    await expect(dialog.getByRole('checkbox', { name: 'Ada Learner' })).toBeChecked();
    await dialog.getByLabel('Points, out of 10').fill('4');
    await dialog.getByLabel('Reason').fill('The lecture had it wrong.');
    await page.keyboard.press('Control+Enter');
    await expect(page.getByRole('main')).toContainText('Ada Learner 4 adjusted');
    await page.goBack();
  });

  await test.step('the learner becomes an assistant', async () => {
    await page.locator('summary', { hasText: 'Instructors' }).click();
    await page.getByLabel('Appoint an instructor').fill(other.email);
    await page.keyboard.press('Enter');
    await dialog.getByRole('checkbox', { name: 'Assistant' }).check();
    await dialog.getByRole('button', { name: 'Appoint' }).click();
    await expect(page.getByText(`${other.email} is now an assistant in this cohort.`)).toBeVisible();
  });

  await test.step('next term’s cohort has the course, with its dates moved', async () => {
    await page.getByRole('link', { name: 'Copy for next term' }).click();
    await page.getByLabel('New cohort name').fill(`${cohortName} 2099`);
    await page.getByLabel('First day').fill('2099-03-11');
    await page.getByRole('button', { name: 'Copy for next term' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(`${cohortName} 2099`);
    const copied = { cohort: { name: `${cohortName} 2099` }, ...homework, due: '2099-03-11T12:00' };
    expect(await database.assignment.count({ where: copied })).toBe(1);
  });
  await context.close();
});
