// @slow
import type { Page } from '@playwright/test';
import { goodResolverAnalysis } from '#content/katas/outage-postmortem/samples/good-cloudflare-1111-2023-10-04.ts';
import { goodGithubAnalysis } from '#content/katas/outage-postmortem/samples/good-github-2018-10-21.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { passCodingKatas, sentences } from './harness/data/completion.ts';
import { answersOf, submitAnalysis, startAnalysis, writeAnalysis } from './harness/pages/analysis-desk.ts';
import { expect, test } from './harness/test.ts';

const cohortName = 'From nothing to complete';
const reason = 'Answer 3 says what clocks did not do. Say what order did.';

// `signedIn` is the operator and instructor, and `other` is a learner.
test.use({ operator: true });

test.afterEach(async ({ database }) => {
  await database.membership.deleteMany({ where: { cohort: { name: cohortName } } });
  await database.cohort.deleteMany({ where: { name: cohortName } });
});

/** Opens the review that comes next, marks every line as met, and accepts. */
async function accept(instructor: Page, waiting: number): Promise<void> {
  await expect(
    instructor.getByRole('navigation', { name: 'Main' }).getByText(`Reviews ${waiting} waiting`),
  ).toBeVisible();
  const marked = instructor.getByText(/^\d of \d marked$/);
  await expect(marked).toHaveText(/^0 of/);
  const lines = Number(/of (\d)/.exec(await marked.innerText())![1]);
  for (let line = 1; line <= lines; line += 1) {
    await instructor.keyboard.press('1');
    await expect(marked).toHaveText(`${line} of ${lines} marked`);
  }
  await instructor.keyboard.press('s');
}

// It joins steps that the tests of analyses, reviews and standing each take.
test('submissions and reviews take a learner’s standing from empty to complete @full', async ({
  signedIn: instructor,
  anotherBrowser,
  installation,
  other,
  database,
}) => {
  test.slow();
  const context = await anotherBrowser();
  await signIn(context, installation, other);
  const page = await context.newPage();
  const expectMet = async (met: number) => {
    await page.goto('/standing');
    await expect(page.getByRole('img', { name: new RegExp(`^${met} of 5 requirements met`) })).toBeVisible();
  };

  await test.step('the learner starts in a cohort with nothing done', async () => {
    await instructor.goto('/cohorts');
    await instructor.getByLabel('New cohort name').fill(cohortName);
    await instructor.getByRole('button', { name: 'Create cohort' }).click();
    await expect(instructor.getByRole('heading', { name: cohortName })).toBeVisible();
    await page.goto((await instructor.locator('a[href^="/join/"]').getAttribute('href'))!);
    await page.getByRole('button', { name: 'Join cohort' }).click();
    await expect(page.getByText(`You’ve joined ${cohortName}.`)).toBeVisible();
    await expectMet(0);
  });

  // leading-on.spec.ts earns these in the browser.
  await passCodingKatas(database, other, { bothClocks: true });
  await expectMet(3);

  const analyses: string[] = [];
  await test.step('the learner analyses two outages against the clock', async () => {
    for (const analysis of [goodGithubAnalysis, goodResolverAnalysis]) {
      await startAnalysis(page, analysis.incident);
      await writeAnalysis(page, analysis);
      analyses.push(await submitAnalysis(page));
      await expect(page.getByText('Awaiting review', { exact: true })).toBeVisible();
    }
  });

  await test.step('the learner explains each technique in one sentence', async () => {
    for (const [kata, sentence] of Object.entries(sentences)) {
      await page.goto(`/explanations/${kata}`);
      const field = page.getByRole('textbox', { name: 'Your sentence' });
      await expect(field).toBeEditable();
      await field.fill(sentence);
      await page.getByRole('button', { name: /Submit/ }).click();
      await expect(page.locator('#sentence')).toContainText('Awaiting review');
    }
    await expectMet(3);
    await takeScreenshots(page, 'standing-in-review', expectAccessible);
  });

  await test.step('the instructor returns an analysis with a reason and accepts everything else', async () => {
    await instructor.goto(`/reviews/${analyses[0]!}`);
    await expect(instructor.getByText('0 of 6 marked')).toBeVisible();
    await expect(instructor.getByRole('radio').first()).toBeEnabled();
    for (const key of '111113s') await instructor.keyboard.press(key);
    await instructor.getByRole('dialog').getByLabel('Reasons').fill(reason);
    await instructor.keyboard.press('Control+Enter');
    for (let waiting = 2 + Object.keys(sentences).length; waiting > 0; waiting -= 1) await accept(instructor, waiting);
    await expect(instructor.getByRole('heading', { name: 'Nothing to review' })).toBeVisible();
    await expectMet(4);
    await expect(page.getByRole('region', { name: 'Record of completion' }).getByRole('button')).toHaveCount(0);
  });

  await test.step('the learner reads the reason, revises the analysis and submits it again', async () => {
    await page.goto(`/writings/${analyses[0]!}`);
    await expect(page.getByText(reason)).toBeVisible();
    await takeScreenshots(page, 'analysis-returned', expectAccessible);
    await page.getByRole('link', { name: 'Revise', exact: true }).click();
    const third = answersOf(page).nth(2);
    await expect(third).toBeEditable();
    await third.fill(`Order, not clocks: from 22:52 on two histories grew side by side. ${await third.inputValue()}`);
    await page.keyboard.press('Control+Enter');
    await page.waitForURL((url) => url.pathname.startsWith('/writings/') && !url.pathname.includes(analyses[0]!));
    await expect(page.getByText('Awaiting review', { exact: true })).toBeVisible();
  });

  await test.step('the instructor accepts it, which completes the standing', async () => {
    await instructor.goto('/reviews');
    await expect(instructor.getByText('Resubmitted:')).toBeVisible();
    await accept(instructor, 1);
    await expect(instructor.getByRole('heading', { name: 'Nothing to review' })).toBeVisible();
    await page.goto('/');
    await expect(page.getByRole('heading', { name: 'You have met the completion standard' })).toBeVisible();
    await expectMet(5);
    await takeScreenshots(page, 'standing-met', expectAccessible);
  });

  await test.step('a visitor reads the record, which mentions no self-assessment', async () => {
    await page.getByRole('button', { name: 'Create record' }).click();
    const path = (await page.getByRole('link', { name: 'Your record' }).getAttribute('href'))!;
    const reader = await (await anotherBrowser()).newPage();
    await reader.goto(path);
    await expect(reader.getByRole('heading', { level: 1 })).toHaveText(other.name);
    await expect(reader.locator('[data-check=holds]')).toHaveCount(10);
    await expect(reader.locator('[data-check=differs]')).toHaveCount(0);
    await expect(reader.getByText(/self-assessed/)).toHaveCount(0);
    await expect(reader.getByRole('main')).toContainText('an instructor on this site, reviewed the written work.');
    await reader.close();
  });
  await context.close();
});
