import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeAccount, removeAccount, signIn } from './harness/data/account.ts';
import { breakVotes } from './harness/data/broken-vote.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('an instructor opens the submission that a learner is stuck on, then the next learner', async ({
  signedIn: page,
  context,
  installation,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account, other);
  const next = await makeAccount(database, false);
  await database.account.update({ where: { id: next.id }, data: { name: 'Ben Learner' } });
  await database.membership.create({ data: { cohortId: cohort, accountId: next.id, role: 'learner' } });
  await breakVotes(database, other, 5);

  await page.goto(`/cohorts/${cohort}/learners/${other.id}`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Ada Learner');
  await expect(page.getByText('5 tries, same rule')).toBeVisible();
  await expect(page.getByRole('region', { name: 'Working now' }).getByRole('timer')).toHaveText(/^3\d:\d\d left$/);
  await takeScreenshots(page, 'learner', expectAccessible, { thorough: true });

  const marks = page.getByRole('link', { name: /^Submission \d, after/ });
  await marks.first().focus();
  await page.keyboard.press('End');
  await expect(marks.last()).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Verdict' })).toContainText('while its disk still said term 0');
  await expect(page.getByRole('region', { name: 'Source' })).toContainText('try 5');
  await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link', { name: 'Ada Learner' }).click();

  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Ada Learner');
  await page.keyboard.press('j');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Ben Learner');
  await expect(page.getByText('Not shared.')).toBeVisible();
  await takeScreenshots(page, 'learner-not-shared', expectAccessible);

  await page.goto('about:blank');
  await signIn(context, installation, other);
  await page.goto(`/shared/${cohort}`);
  await expect(page.getByText('5 tries, same rule')).toBeVisible();
  await removeAccount(database, next);
});
