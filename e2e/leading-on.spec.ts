// @slow
import type { Page } from '@playwright/test';
import { goodResolverAnalysis } from '#content/katas/outage-postmortem/samples/good-cloudflare-1111-2023-10-04.ts';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { expectPlainWords } from './harness/browser/plainness.ts';
import { argument, sentences } from './harness/data/completion.ts';
import { correct, correctElection, correctPayments } from './harness/data/sources.ts';
import { onTheClock, passedVerdict, storeEnd, storeJudged } from './harness/data/stored-work.ts';
import { answersOf, expectMarkable, submitAnalysis, writeAnalysis } from './harness/pages/analysis-desk.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

/** Presses the page's one filled button, which must say `act`. */
async function follow(page: Page, act: string, to: RegExp): Promise<void> {
  const filled = page.locator('.btn-primary:visible');
  await expect(filled).toContainText(act);
  await expectPlainWords(page);
  await filled.click();
  await page.waitForURL(to);
}

async function assess(page: Page): Promise<void> {
  await expectMarkable(page);
  await expectPlainWords(page);
  const marked = page.getByText(/^\d of \d checked/);
  const lines = Number(/of (\d)/.exec(await marked.innerText())![1]);
  for (let line = 1; line <= lines; line += 1) {
    await page.keyboard.press('1');
    await expect(marked).toContainText(`${line} of ${lines} checked`);
  }
  await page.getByRole('button', { name: 'Finish check' }).click();
  await expect(page.locator('.stands[data-state=accepted]').first()).toBeVisible();
}

async function explain(page: Page, kata: string): Promise<void> {
  const field = page.getByRole('textbox', { name: 'Your sentence' });
  await expect(field).toBeEditable();
  await field.fill(sentences[kata]!);
  await follow(page, 'Submit sentence', /passed|writings|explanations/);
  await assess(page);
  await expect(page.locator('#sentence .stands')).toHaveAttribute('data-state', 'accepted');
}

/** Finishing the third kata without its argument only opens a question, which leads to the field. */
async function addArgument(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await expect(workbench.verdict).toContainText('You still need to finish the argument');
  await page.getByRole('banner').getByRole('button', { name: 'Finish' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('standard');
  await takeScreenshots(page, 'end-without-argument');
  await expect(page.locator('.btn-primary:visible')).toHaveText(['Finish', 'Write the argument']);
  await dialog.getByRole('button', { name: 'Write the argument' }).click();
  await expect(workbench.editor.getByRole('textbox', { name: /Argument/ })).toBeFocused();
  await page.keyboard.insertText(argument);
}

test('the main button leads from a pass to the sentence, the next kata and a missing argument', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  await page.goto('/');
  await follow(page, 'Open kata', /\/katas\/logical-clocks\?/);
  const attempt = await someAttempt(database, account.id, onTheClock());
  await storeJudged(database, attempt, passedVerdict);
  await storeEnd(database, attempt, 'handed_in');
  await page.goto('/katas/logical-clocks/passed');
  await expect(page.getByRole('main')).toContainText('You solved it in time.');
  await explain(page, 'logical-clocks');
  await follow(page, 'Open kata', /\/katas\/causal-broadcast\?/);

  await someAttempt(database, account.id, { kata: 'idempotent-payments', ...onTheClock() });
  await workbench.open('/katas/idempotent-payments');
  await workbench.judge(correctPayments, 'passed');
  await addArgument(workbench);
  await workbench.endPassed();
  await expect(page.getByRole('main')).toContainText('Bonus missed');
  await expect(page.getByRole('link', { name: 'Check your argument' })).toBeVisible();
});

// The test above takes the first of these steps, and records.spec.ts the last.
test('a lone learner goes in one day from a first pass to “5 of 5” and a record @full', async ({
  signedIn: page,
  account,
}) => {
  test.slow();
  const workbench = new Workbench(page);
  // The main button follows the track, so the way to the standard is along the map's required katas.
  const openOnMap = async (kata: string) => {
    await page.goto('/');
    await page.locator(`[data-kata=${kata}]:has-text("Required") h4 a`).click();
    await expect(page).toHaveURL(`/katas/${kata}`);
  };
  const pass = async (kata: string, source: string) => {
    await openOnMap(kata);
    await expectPlainWords(page);
    await workbench.begin('timed');
    await workbench.judge(source, 'passed');
  };
  const end = async (greeting: string) => {
    await expectPlainWords(page);
    await workbench.endPassed();
    await expect(page.getByRole('main')).toContainText(greeting);
  };
  const analyse = async (analysis: typeof goodGithubAnalysis) => {
    await page.getByRole('region', { name: 'Choose an incident' }).locator('summary').first().click();
    await page.locator(`main a[href$="/${analysis.incident}"]`).first().click();
    await page.getByRole('radio', { name: /^Timed/ }).check();
    await expectPlainWords(page);
    await page.getByRole('button', { name: 'Start the 60-minute clock' }).click();
    await expect(answersOf(page).first()).toBeEditable();
    await expectPlainWords(page);
    await writeAnalysis(page, analysis);
    await submitAnalysis(page);
    await assess(page);
  };

  await pass('logical-clocks', correct);
  await end('You solved it in time.');
  await explain(page, 'logical-clocks');
  await takeScreenshots(page, 'writing-leads-on', expectAccessible);

  await pass('raft-election', correctElection);
  await expect(workbench.verdict).toContainText('second requirement is met.');
  await takeScreenshots(page, 'passed-requirement', expectAccessible);
  await end('second requirement is met');
  await takeScreenshots(page, 'passed-raft', expectAccessible);
  await explain(page, 'raft-election');

  await pass('idempotent-payments', correctPayments);
  await addArgument(workbench);
  await end('third requirement is met');
  await expect(page.getByRole('main')).toContainText('Bonus missed');
  await takeScreenshots(page, 'passed-payments', expectAccessible);
  expect(await (await page.request.get('/attempts')).text()).not.toContain('Awaiting review');
  await explain(page, 'idempotent-payments');
  await page.getByRole('link', { name: 'Check your argument' }).click();
  await assess(page);

  await openOnMap('outage-postmortem');
  await analyse(goodGithubAnalysis);
  await explain(page, 'outage-postmortem');

  // Today's passes leave only new things to suggest, and the repeats wait for another day.
  await expect(page.locator('.btn-primary:visible')).toHaveAttribute('href', '/katas/exactly-once-link?start=practice');
  await page.goto('/');
  await page
    .locator('[data-kata=logical-clocks]')
    .getByRole('link', { name: /^From memory/ })
    .click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start, 20:00' }).click();
  await workbench.untilReady();
  await workbench.type(correct);
  await workbench.submit();
  await workbench.expectVerdict('passed');
  await end('first requirement is met');

  await page.goto('/');
  await page
    .locator('[data-kata=outage-postmortem]')
    .getByRole('link', { name: /^Choose an incident/ })
    .click();
  await analyse(goodResolverAnalysis);
  await expect(page.getByRole('region', { name: 'Achievement' })).toContainText('All five requirements are met');

  await page.getByRole('link', { name: 'Katas' }).click();
  await expect(page.getByRole('heading', { name: 'You have met the completion standard' })).toBeVisible();
  await expect(page.getByRole('main')).toContainText('5 of 5 requirements met');
  await takeScreenshots(page, 'home-complete', expectAccessible);
  await follow(page, 'Open kata', /exactly-once-link/);
  await page.goBack();
  await page.getByRole('link', { name: 'Get your record of completion' }).click();
  await page.getByRole('button', { name: 'Create record' }).click();
  await page.getByRole('link', { name: 'Your record', exact: true }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(account.name);
  await expect(page.getByRole('main')).toContainText('No instructor accepted it.');
  await expect(page.getByRole('heading', { name: 'Never charging a customer twice' })).toBeVisible();
});
