// @slow
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { cohortName, failedAnHourAgo, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('a learner who joined before sharing existed is asked once, and sees what instructors see', async ({
  page,
  context,
  installation,
  account,
  other,
  database,
}) => {
  const cohortId = await makeCohort(database, account, other);
  const place = { cohortId_accountId: { cohortId, accountId: other.id } };
  const earlier = { joinedAt: new Date('2020-01-01'), sharesSince: null, gradesStaySince: null };
  await database.membership.update({ where: place, data: earlier });
  await failedAnHourAgo(database, other, 'merge-takes-maximum', 3);
  await signIn(context, installation, other);
  await page.goto('/settings');
  const settings = page.getByRole('region', { name: cohortName });
  await expect(settings).toContainText('Unless you share it, they can’t see:');
  await takeScreenshots(page, 'settings-not-shared', expectAccessible);
  await page.goto('/');
  const question = page.getByRole('region', { name: 'Your cohort' });
  await expect(question).toContainText(`Share your work, and let your grades stay with ${cohortName}?`);
  await takeScreenshots(page, 'share-question', expectAccessible);
  await question.getByRole('button', { name: 'Agree' }).focus();
  await page.keyboard.press('Enter');
  await expect(question.getByRole('status')).toContainText('your grades now stay with the cohort');
  await expect(question.getByRole('status')).toBeFocused();
  await expect(question.getByRole('button')).toHaveCount(0);
  await page.reload();
  await expect(page.getByRole('link', { name: 'Raft leader election' }).first()).toBeVisible();
  await expect(question).toHaveCount(0);
  await page.goto('/settings');
  await expect(settings).toContainText('every submission: its code');
  await expect(settings).not.toContainText('Unless you share it');
  await takeScreenshots(page, 'settings-shared', expectAccessible);
  await settings.getByRole('button', { name: 'Leave' }).press('Enter');
  await settings.getByRole('button', { name: 'Leave cohort' }).press('Enter');
  await expect(page.getByText('You’ve left the cohort.')).toBeFocused();
  await expect(settings).toContainText('Its instructors still see your grades');
  await settings.getByRole('link', { name: 'View the page they see' }).click();
  await expect(page.getByRole('region', { name: 'Submissions' })).toContainText('The cohort keeps only');
  await signIn(context, installation, account);
  await page.goto(`/cohorts/${cohortId}/learners/${other.id}`);
  await takeScreenshots(page, 'former-learner', expectAccessible);
  await page.getByRole('region', { name: 'Submissions' }).getByRole('link').first().click();
  await expect(page.getByRole('link', { name: 'Download source' })).toBeVisible();
});
