/** An instructor regrades homework whose suite was too strict and too lenient at once. @full */
import { parseJudgedParts } from '#content/folder-files/parse-folder.ts';
import { failedWith, passedWith } from '#contract/testing/verdicts.ts';
import { encodeText } from '#contract/text/codec.ts';
import { hourMs } from '#contract/time-units.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { addOwnKata, addOwnVersion, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeAccount, removeAccount, signIn } from './harness/data/account.ts';
import { makeCohort } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

const patiently = { timeout: 120_000 };

const right = zebraFolder().get('solutions/gossip.ts')!;
const forgetful = right.replace('this.environment.disk.save(this.counts);', '');
const unstated = { title: 'No client ever adds', explanation: 'The task never said so.' };
const mended = zebraFolder(
  { rules: { ...parseJudgedParts(zebraFolder()).description.rules, unstated } },
  { 'suite.ts': zebraFolder().get('suite.ts')!.replace('always: {', `$& unstated: () => 'A client added.',`) },
);

test('an instructor leaves out a rule and applies the losses too, and the learner reads why', async ({
  signedIn: desk,
  account,
  other,
  database,
  anotherBrowser,
  installation,
}) => {
  test.slow();
  const cohortId = await makeCohort(database, account, other);
  const wronged = await makeAccount(database, false);
  try {
    await database.account.update({ where: { id: wronged.id }, data: { name: 'Grace Hopper' } });
    await database.membership.create({
      data: { cohortId, accountId: wronged.id, role: 'learner', sharesSince: new Date() },
    });
    const kata = await addOwnKata(database, cohortId);
    await database.assignment.create({ data: { cohortId, kata, title: 'Week 3', points: 20, partial: true } });
    async function submitted(accountId: string, source: string, verdict: Verdict): Promise<void> {
      const clock = { mode: 'timed', limitSeconds: 7200, deadlineAt: new Date(Date.now() + hourMs) } as const;
      const ended = { endedAt: new Date(), end: 'handed_in' } as const;
      const { id: attemptId } = await someAttempt(database, accountId, { kata, contract: 1, ...clock, ...ended });
      const code = { accountId, attemptId, kata, language: 'typescript', source: encodeText(source) };
      await database.submission.create({ data: { ...code, state: 'done', verdict: { ...verdict, kata, version: 1 } } });
    }
    await submitted(other.id, forgetful, passedWith([]));
    await submitted(wronged.id, right, failedWith([], ['answered']));
    await addOwnVersion(database, kata, mended);

    await desk.goto(`/cohorts/${cohortId}/katas/${kata}`);
    await desk.getByRole('link', { name: 'Week 3' }).click();
    const panel = desk.getByRole('region', { name: 'Regrade' });
    await expect(panel).toContainText('The points come from version 1 (2 learners). The newest is version 2.');
    await takeScreenshots(desk, 'regrade-start');
    await panel.getByRole('button', { name: 'Regrade' }).press('Enter');
    await expect(panel).toContainText('from 20 to 0', patiently);

    await panel.locator('summary', { hasText: 'Leave out a rule' }).press('Enter');
    await panel.getByRole('checkbox', { name: unstated.title }).press('Space');
    await expect(panel.getByRole('button', { name: /^Apply/ })).toHaveCount(0);
    await panel.getByRole('button', { name: 'Regrade again' }).press('Enter');
    await expect(panel).toContainText(/from\s20\sto\s16.*from\s0\sto\s20.*Grace Hopper/, patiently);
    await panel.getByRole('button', { name: 'Discard' }).scrollIntoViewIfNeeded();
    await takeScreenshots(desk, 'regrade-preview', expectAccessible);
    await panel.getByRole('button', { name: 'Apply gains and losses' }).press('Enter');
    await expect(panel.getByText('2 learners have new points')).toBeFocused();
    await expect(panel).toContainText('The points come from version 2 (2 learners).');
    await takeScreenshots(desk, 'regrade-applied');

    const browser = await anotherBrowser();
    await signIn(browser, installation, other);
    const page = await browser.newPage();
    await page.goto('/');
    await page.getByText('lowered your points from 20 to 16').scrollIntoViewIfNeeded();
    await takeScreenshots(page, 'regrade-home');
    await page.getByRole('link', { name: 'See the submission' }).click();
    await expect(page.getByRole('main')).toContainText(/Regraded for Week 3.*counts every answered add/);
    await takeScreenshots(page, 'regrade-submission', expectAccessible);
  } finally {
    await removeAccount(database, wronged);
  }
});
