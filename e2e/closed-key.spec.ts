// @slow
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { hourMs } from '#contract/time-units.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts, written } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

const kata = 'outage-postmortem';
const { incident } = goodGithubAnalysis;

test.use({ operator: true });
test.afterEach(({ database }) => removeCohorts(database));

test('one key saves marks that return an analysis, and its writer asks for the key after the close', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const cohortId = await makeCohort(database, account, other);
  const terms = { title: 'Outages', points: 20, partial: true, timed: false, closes: '2090-03-10T23:59' };
  await database.assignment.create({ data: { cohortId, kata, ...terms } });
  const id = await written(database, other.id, 'analysis', 60);
  const ended = {
    number: 1,
    startedAt: new Date(Date.now() - 2 * hourMs),
    endedAt: new Date(),
    end: 'handed_in',
  } as const;
  const attempt = { accountId: other.id, kata, incident, mode: 'practice', contentHash: '', ...ended } as const;
  await database.attempt.create({ data: { ...attempt, writings: { connect: { id } } } });
  const context = await anotherBrowser();
  await signIn(context, installation, other);
  const learner = await context.newPage();

  await test.step('a remark is reason enough for a return', async () => {
    await page.goto(`/reviews/${id}`);
    await expect(page.getByRole('radio').first()).toBeEnabled();
    for (const key of '111113n') await page.keyboard.press(key);
    await page.keyboard.type('Name one change that prevents it.');
    await page.keyboard.press('Escape');
    await expect(page.locator('.decide')).toContainText('These marks return it, with your 1 remark.');
    await takeScreenshots(page, 'review-save-marks', expectAccessible);
    await page.keyboard.press('s');
    await expect(page.getByRole('heading', { name: 'Nothing to review' })).toBeVisible();
  });

  await test.step('the writer reads when the key opens', async () => {
    await learner.goto(`/katas/${kata}/${incident}`);
    await takeScreenshots(learner, 'analysis-start-untimed');
    await learner.goto(`/writings/${id}`);
    await expect(learner.getByText('has closed for the whole class, after 1')).toBeVisible();
    await takeScreenshots(learner, 'writing-key-closed');
  });

  await test.step('after the close, the writer is warned before they see it', async () => {
    await database.assignment.updateMany({ where: { cohortId }, data: { closes: '2020-03-10T23:59' } });
    await learner.reload();
    await learner.getByRole('button', { name: 'Show the model answer' }).click();
    await expect(learner.getByRole('button', { name: 'Not yet' })).toBeFocused();
    await takeScreenshots(learner, 'writing-key-offer', expectAccessible);
    await learner.keyboard.press('Shift+Tab');
    await learner.keyboard.press('Enter');
    await expect(learner.getByText('so a new version earns no points')).toBeVisible();
    await takeScreenshots(learner, 'writing-key-seen');
  });
  await context.close();
});
