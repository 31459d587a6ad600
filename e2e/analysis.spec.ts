// @slow
import type { Page } from '@playwright/test';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { wrongClaims } from '#content/katas/outage-postmortem/testing/some-analysis.ts';
import { findViolations } from './harness/browser/axe.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { passMinutes } from './harness/data/time.ts';
import {
  answersOf,
  choiceOf,
  expectMarkable,
  submitAnalysis,
  quotationOf,
  savedOf,
  startAnalysis,
  writeAnalysis,
} from './harness/pages/analysis-desk.ts';
import { expect, test } from './harness/test.ts';

const incident = 'github-2018-10-21';
const desk = `/katas/outage-postmortem/${incident}`;

const start = (page: Page) => startAnalysis(page, incident);
/** Writes a complete analysis. */
const writeAll = (page: Page) => writeAnalysis(page, goodGithubAnalysis);

const openAttempt = (page: Page): Promise<string> =>
  page.evaluate(
    () =>
      Object.keys(localStorage)
        .find((key) => key.startsWith('quorum-dojo/draft/'))!
        .split('/')[3]!,
  );

test('a learner chooses an outage, analyses it, and marks the analysis against the key', async ({ signedIn: page }) => {
  test.slow();
  await test.step('the learner reads the worked analysis, and chooses an outage', async () => {
    await page.goto('/katas/outage-postmortem');
    const idea = page.getByRole('region', { name: 'The idea' });
    await expect(idea.getByRole('list', { name: 'The eight fallacies' }).getByRole('listitem')).toHaveCount(8);
    await idea.getByRole('button', { name: 'Next question' }).click();
    await idea.getByText('Failure models', { exact: true }).click();
    await expect(idea.getByText('A statement of the faults a design tolerates.')).toBeVisible();
    await takeScreenshots(page, 'analysis-choose', expectAccessible);
    await page.getByText('More incidents').click();
    await page.getByRole('link', { name: 'October 21 post-incident analysis' }).click();
    const link = page.getByRole('link', { name: 'Read on github.blog' });
    await expect(link).toHaveAttribute('rel', 'noopener noreferrer');
    await expect(page.getByRole('region', { name: 'Task' })).toContainText('Answer the six questions');
    await expect(page.getByRole('radio', { name: /^Practice/ })).toBeChecked();
    await takeScreenshots(page, 'analysis-start', expectAccessible);
  });

  await test.step('the learner looks a concept up, and sees what is missing', async () => {
    await page.getByRole('radio', { name: /^Timed/ }).check();
    await page.getByRole('button', { name: 'Start the 60-minute clock' }).click();
    const first = answersOf(page).first();
    await expect(first).toBeEditable();
    await first.click();
    await page.keyboard.insertText('The network is reliable, they thought.');
    await page.getByText('The 15 concepts', { exact: true }).click();
    await page.locator('[data-concept=fallacies] summary').press('Enter');
    await expect(page.getByText('Eight false assumptions')).toBeVisible();
    await expect(first).toHaveValue('The network is reliable, they thought.');
    await page.getByRole('tab', { name: 'Example' }).click();
    await expect(page.getByRole('tabpanel')).toContainText('A worked analysis');
    await page.getByRole('banner').getByRole('button', { name: 'End' }).click();
    await expect(page.getByRole('dialog')).toContainText('394 to go.');
    await page.getByRole('dialog').getByRole('button', { name: 'Keep writing' }).click();
    await page.keyboard.press('Control+Enter');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(page.locator('[data-check=words]')).toContainText('6 words (400 to 1,200 required): 394 to go.');
  });

  await test.step('the learner completes the text, and submits by keyboard', async () => {
    await writeAll(page);
    await expect(page.locator('.checks [data-state=held]')).toHaveCount(3);
    await expect(page.locator('[data-check=verbatim]')).toContainText('Quotation not checked');
    await expect(savedOf(page)).toBeVisible();
    await page.reload();
    await expect(quotationOf(page)).toHaveValue(goodGithubAnalysis.quotation);
    await expect(answersOf(page).first()).toBeEditable();
    await takeScreenshots(page, 'analysis', expectAccessible, { bothLooks: true });
    await submitAnalysis(page);
  });

  await test.step('the learner marks each line by keyboard, and the work counts as self-assessed', async () => {
    const key = page.getByRole('region', { name: 'Check', exact: true });
    await expect(key).toContainText('Ready to check');
    await expect(page.locator('.key-reply[data-verdict=right]')).toHaveCount(6);
    await takeScreenshots(page, 'writing-assess', expectAccessible, { thorough: true });
    await expectMarkable(page);
    for (const mark of ['1', '1', '2', '1', '1']) await page.keyboard.press(mark);
    await expect(key.getByText('5 of 6 checked')).toBeVisible();
    await expect(key.getByRole('button', { name: 'Finish check' })).toBeDisabled();
    await page.keyboard.press('1');
    await key.getByRole('button', { name: 'Finish check' }).click();
    await expect(page.locator('.stands[data-state=accepted]')).toBeVisible();
    await takeScreenshots(page, 'writing-accepted', expectAccessible);
    expect(await findViolations(page, ['heading-order'])).toEqual([]);
    await page.goto('/katas/outage-postmortem');
    await expect(page.getByRole('region', { name: 'The idea' })).toBeHidden();
    await expect(page.getByRole('listitem').filter({ hasText: 'October 21' })).toContainText('Accepted');
    await page.goto(desk);
    await expect(page.getByRole('link', { name: 'analyse another incident' })).toBeVisible();
  });
});

test('practice warns before it shows the key, and a wrong timed analysis leads to another incident @full', async ({
  signedIn: page,
}) => {
  await page.goto(desk);
  await page.getByRole('button', { name: 'Start practice' }).click();
  await choiceOf(page, 'bandwidth').check();
  await answersOf(page).first().fill(goodGithubAnalysis.answers[0]!);
  await page.getByRole('button', { name: 'Check answer 1' }).click();
  await expect(page.getByRole('dialog')).toContainText('a timed analysis of this incident can’t be accepted');
  await page.getByRole('button', { name: 'Show it' }).click();
  const reply = page.locator('.key-reply');
  await expect(reply).toContainText(/The claim is wrong.*Model answer.*From the report/s);
  await expect(reply.getByRole('link')).toHaveAttribute('href', '/concepts/fallacies');
  await takeScreenshots(page, 'analysis-feedback', expectAccessible);
  await choiceOf(page, 'latency').check();
  await expect(reply).toContainText('The claim is right');

  await start(page);
  await writeAnalysis(page, { ...goodGithubAnalysis, claims: wrongClaims });
  await expect(reply).toHaveCount(0);
  await submitAnalysis(page);
  await expect(page.locator('.key-reply[data-verdict=wrong]')).toHaveCount(6);
  await takeScreenshots(page, 'writing-missed', expectAccessible);
  await page.getByRole('link', { name: 'Choose another incident' }).click();
  await expect(page.locator('#suggested')).toContainText('S3');
});

test('the page counts words as the server does, and says that too few at the deadline get no review', async ({
  signedIn: page,
  database,
}) => {
  const text = 'It was node.js, i.e. blog.example.com, from a:b on.';
  const broken: string[] = [];
  page.on('pageerror', ({ message }) => broken.push(message));
  await start(page);
  await answersOf(page).first().fill(text);
  await expect(page.locator('[data-check=words]')).toContainText('13 words (400 to');
  await expect(savedOf(page)).toBeVisible();
  const attempt = await openAttempt(page);
  await page.reload();
  await expect(answersOf(page).first()).toBeEditable();
  await expect(page.locator('[data-check=words]')).toContainText('13 words (400 to');
  expect(broken).toEqual([]);

  await passMinutes(database, attempt, 61);
  const over = page.locator('[data-over=expired]');
  await expect(over).toContainText('fewer than 200 words, so it’s saved but can’t be accepted.');
  await expect(answersOf(page).first()).not.toBeEditable();
  await takeScreenshots(page, 'analysis-over', expectAccessible);
  await over.getByRole('link', { name: 'View analysis' }).click();
  await expect(page.getByText('Not finished in time')).toBeVisible();
  await expect(page.getByText(text)).toBeVisible();
  await page.goto(desk);
  await expect(page.locator('[data-last=expired]')).toContainText('fewer than 200 words');
});

// The test above meets a deadline too, and the worker's tests submit an unfinished analysis.
test('the deadline submits an unfinished analysis of 200 words, and notes what it lacks @full', async ({
  signedIn: page,
  database,
}) => {
  await start(page);
  await answersOf(page)
    .first()
    .fill(`The failure detectors were wrong. ${'It was down. '.repeat(65)}`);
  for (const id of goodGithubAnalysis.claims.slice(0, 5)) await choiceOf(page, id).check();
  await expect(savedOf(page)).toBeVisible();
  await passMinutes(database, await openAttempt(page), 61);
  const over = page.locator('[data-over=expired]');
  await expect(over).toContainText('submitted in time');
  await over.getByRole('link', { name: 'View analysis' }).click();
  await expect(page.getByText('Ready to check')).toBeVisible();
  await expect(page.locator('[data-flag=shortcomings]').getByRole('listitem')).toHaveText([
    'It makes no claim for question 6.',
    'Answers 2, 3, 4, 5 and 6 have fewer than 20 words.',
    'It has 200 words instead of 400 to 1,200.',
    'The quotation is missing.',
  ]);
  await takeScreenshots(page, 'writing-unfinished', expectAccessible);
});

// review-drafts.spec.ts also chooses text by text, and draft-tabs.spec.ts lets two tabs of an attempt diverge.
test('a learner merges two tabs’ analyses answer by answer, and loses nothing @full', async ({
  signedIn: page,
  context,
}) => {
  await start(page);
  await answersOf(page).first().fill('From the first tab.');
  await expect(savedOf(page)).toBeVisible();
  const other = await context.newPage();
  await other.goto(desk);
  await expect(answersOf(other).first()).toHaveValue('From the first tab.');
  await expect(answersOf(other).first()).toBeEditable();
  await context.setOffline(true);
  await answersOf(page).first().fill('From the first tab, offline.');
  await answersOf(other).nth(1).fill('From the second.');
  await answersOf(other).first().fill('From the second tab, offline.');
  for (const tab of [page, other]) await expect(tab.locator('[data-saved=offline]')).toBeVisible();
  await context.setOffline(false);
  await expect(savedOf(other).or(other.getByRole('dialog'))).toBeVisible();
  await expect(savedOf(page).or(page.getByRole('dialog'))).toBeVisible();
  const behind = (await page.getByRole('dialog').isVisible()) ? page : other;
  const dialog = behind.getByRole('dialog');
  await takeScreenshots(behind, 'analysis-diverged', expectAccessible);
  await dialog
    .getByRole('group', { name: /Which fallacy/ })
    .getByRole('button', { name: 'Both' })
    .click();
  const failures = dialog.getByRole('group', { name: /What failure model/ });
  await failures.getByRole('button', { name: behind === page ? 'Other version' : 'This version' }).click();
  await dialog.getByRole('button', { name: 'Keep selected' }).click();
  await expect(dialog).toHaveCount(0);
  await expect(answersOf(behind).first()).toHaveValue(/From the first tab, offline\./);
  await expect(answersOf(behind).first()).toHaveValue(/From the second tab, offline\./);
  await expect(answersOf(behind).nth(1)).toHaveValue('From the second.');
  await expect(savedOf(behind)).toBeVisible();
});

test('a learner leaves practice for another incident or a clock, ends the clock early, and loses no text', async ({
  signedIn: page,
}) => {
  const form = page.getByRole('region', { name: 'Start' });
  const practise = async (slug: string) => {
    await page.goto(`/katas/outage-postmortem/${slug}?start=practice`);
    await form.getByRole('button', { name: 'Start practice' }).click();
    await expect(answersOf(page).first()).toBeEditable();
  };
  const leaveDesk = () => page.getByRole('banner').getByRole('link', { name: 'Outage postmortem' }).click();
  await practise('github-2012-12-22');
  await expect(page.getByRole('banner').getByRole('button')).toHaveText([/^Submit/]);
  await answersOf(page).first().fill('In practice. [[quorums]]');
  await leaveDesk();
  await form.getByRole('button', { name: 'Continue practice' }).click();
  await expect(savedOf(page)).toBeVisible();

  await practise(incident);
  await expect(answersOf(page).first()).toHaveValue('');
  await leaveDesk();
  await form.getByRole('radio', { name: /^Timed/ }).check();
  await form.getByRole('button', { name: 'Start the 60-minute clock' }).click();
  await expect(page.getByRole('timer')).toContainText('left of 60:00');

  await page.goto('/katas/outage-postmortem/github-2012-12-22');
  await expect(form).toContainText('End your open analysis before you start another.');
  await expect(form.getByRole('button')).toHaveCount(0);
  await takeScreenshots(page, 'analysis-open-elsewhere');
  await page.getByRole('link', { name: 'Continue attempt' }).click();
  await expect(page).toHaveURL(/github-2018-10-21$/);

  await answersOf(page).first().fill('Under the clock.');
  await page.getByRole('banner').getByRole('button', { name: 'End' }).click();
  await page.getByRole('button', { name: 'End anyway' }).click();
  await form.getByRole('button', { name: 'Start practice' }).click();
  await expect(answersOf(page).first()).toHaveValue('Under the clock.');
  await practise('github-2012-12-22');
  await expect(answersOf(page).first()).toHaveValue('In practice. [Quorums and membership]');
});
