// @slow
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { readSteps } from '#content/kata-files/read-kata.ts';
import { javaScriptStages } from '#content/katas/raft-election/testing/javascript-steps.ts';
import { slippedProgram, slips } from '#content/families/folder/testing/slips.ts';
import { javascript as registerSteps } from '#content/families/folder/testing/register-by-steps.ts';
import { builtBySteps } from '#content/testing/follows-steps.ts';
import { applied } from '#content/testing/mutants.ts';
import { isFull } from '#contract/testing/depth.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'raft-election';
const starter = readFileSync(`content/katas/${kata}/starter.js`, 'utf8');
const after = (steps: number): string =>
  javaScriptStages
    .flat()
    .slice(0, steps)
    .reduce((source, edits) => applied(edits, source), starter);

/** Opens a kata's practice in JavaScript. `submit` waits for a heading, and for the task of step `current`, from 1. */
async function openLesson(page: Page, slug: string) {
  const titles = (await readSteps(slug)).map(({ title }) => title);
  const workbench = new Workbench(page);
  const verdict = workbench.verdict.locator('[data-verdict]');
  const step = workbench.prompt.locator('[data-step]');
  const submit = async (source: string, heading: string, current: number) => {
    await workbench.paste(source);
    await workbench.submit();
    await expect(verdict.getByRole('heading', { level: 2 })).toHaveText(heading, { timeout: 120_000 });
    await expect(step.getByRole('heading').first()).toHaveText(titles[current - 1]!);
  };
  await workbench.open(`/katas/${slug}`);
  await workbench.choose('javascript');
  return { titles, workbench, verdict, step, submit, announced: page.locator('[data-announced]') };
}

test('a beginner builds Raft step by step, and sees red only for a step that they tried @full', async ({
  signedIn: page,
}) => {
  const { titles, workbench, verdict, step, submit, announced } = await openLesson(page, kata);
  const fold = step.locator('details', { hasText: 'What to write' });

  await test.step('the task is the first step, and the whole task is one click away', async () => {
    await expect(step).toContainText(`Step 1 of ${titles.length}`);
    await takeScreenshots(page, 'lesson-first', expectAccessible);
    await workbench.prompt.getByRole('tab', { name: 'Whole task' }).click();
    await expect(workbench.prompt.getByRole('heading', { name: 'Roles' })).toBeVisible();
    await workbench.prompt.getByRole('tab', { name: 'Contract' }).click();
  });

  await test.step('a passed step shows the code at work, and then where the next step finds it short', async () => {
    await submit(after(1), 'Step 1 passed', 2);
    await expect(announced).toHaveText(`Step 1 passed. Next, step 2: ${titles[1]}`);
    await expect(verdict).toContainText(`Next, step 2 of ${titles.length}: ${titles[1]}`);
    await expect(verdict).toHaveAttribute('data-unwritten');
    await expect(verdict.getByRole('article').getByRole('heading').first()).toBeInViewport();
    await expect(verdict.locator('[data-stage=broken]')).toHaveCount(0);
    await expect(verdict.getByRole('list', { name: 'Stages' })).toHaveCount(0);
    await takeScreenshots(page, 'lesson-gained', expectAccessible);

    const picture = verdict.getByRole('figure', { name: 'Step 1 at work' });
    await picture.getByRole('button', { name: 'From the start' }).click();
    await expect(picture.getByRole('paragraph')).toHaveText(/^1 of \d+ Node/);
    await picture.getByRole('link', { name: 'Open in the viewer' }).click();
    await expect(page.getByRole('heading', { level: 1, name: 'Step 1 at work' })).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('the recipe is one key away, and stays open when the learner comes back', async () => {
    await expect(fold.locator('.prose')).toBeHidden();
    await fold.locator('summary').press('Enter');
    await expect(fold.locator('.prose')).toBeVisible();
    await workbench.expectSaved('saved');
    await page.goto('/');
    await page.getByRole('link', { name: 'Continue practice' }).first().click();
    await expect(workbench.editor.getByRole('textbox')).toBeFocused({ timeout: 60_000 });
    await expect(fold.locator('.prose')).toBeVisible();
    await expect(announced).toBeEmpty();
  });

  await test.step('a mistake in the step is red, and its counterexample is about that step', async () => {
    await submit(after(2).replace('this.votedFor = this.id;', ''), 'Step 2 failed', 2);
    await expect(verdict).not.toHaveAttribute('data-unwritten');
    await expect(announced).toHaveText(/^Step 2 failed\. \w/);
    await expect(fold).toHaveCount(0);
    await expect(verdict.getByRole('link', { name: 'Read the rule' })).toHaveAttribute('href', /candidacy-starts/);
    await workbench.prompt.getByRole('button', { name: 'Show a hint' }).click();
    await takeScreenshots(page, 'lesson-tried', expectAccessible);
    await verdict.getByText('Step through').first().click();
    await expect(page.getByText(/own fields/)).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await test.step('Run replays that counterexample on the mended code', async () => {
    await workbench.paste(after(2));
    await page.keyboard.press("Control+'");
    await expect(workbench.verdict.locator('[data-replay]')).toContainText('It no longer breaks here');
  });

  await test.step('on a phone, the verdict says what to look at, and leads to the recipe', async () => {
    await submit(after(3), 'Steps 2 and 3 passed', 4);
    const look = await step.locator('.prose').first().innerText();
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(verdict.getByText(look)).toBeVisible();
    await verdict.getByRole('link', { name: 'See what to write' }).click();
    await expect(fold.locator('.prose')).toBeVisible();
    await takeScreenshots(page, 'lesson-step');
    await page.setViewportSize({ width: 1440, height: 900 });
  });

  await test.step('the lesson stays on its step if an earlier one breaks, also after a reload', async () => {
    await submit(after(3).replace('this.votedFor = this.id;', ''), 'Step 4 failed', 4);
    await page.reload();
    await workbench.untilReady();
    await expect(verdict.getByRole('heading', { level: 2 })).toHaveText('Step 4 failed');
    await expect(step).toHaveAttribute('data-step', '4');
  });

  // In CI, comparison.database.test.ts and use-lesson.test.ts start over.
  if (!isFull) return;
  await test.step('starting over begins the lesson again, and a reload does not undo that', async () => {
    await submit(after(6), 'Steps 4 to 6 passed', 7);
    await submit(after(1), 'Step 1 passed', 2);
    await page.reload();
    await expect(step).toHaveAttribute('data-step', '2');
  });
});

test('a learner builds the register by its steps, leaves out the write-back, and is told so at that step', async ({
  signedIn: page,
}) => {
  const slug = 'quorum-register';
  const slip = slips.find(({ kata: slipped, name }) => slipped === slug && name === 'has no write-back')!;
  const built = builtBySteps(slug, 'javascript', registerSteps);
  const headline = 'A read returned a value before a majority had it';
  const { titles, workbench, verdict, step, submit, announced } = await openLesson(page, slug);
  for (let number = 1; number < slip.step; number++) await submit(built[number]!, `Step ${number} passed`, number + 1);
  await takeScreenshots(page, 'register-gained');

  const heading = `Step ${slip.step} failed`;
  await submit(slippedProgram(slip), heading, slip.step);
  await expect(verdict.getByRole('heading', { name: headline })).toBeVisible();
  await expect(announced).toHaveText(`${heading}. ${headline}`);
  await expect(page).toHaveTitle(new RegExp(`^${heading} · `));
  await expect(page.getByRole('main')).not.toContainText(/no longer passes/i);
  await takeScreenshots(page, 'register-no-write-back', expectAccessible);

  await test.step('an earlier step opens only on request, and says that it is one', async () => {
    await step.getByText('Earlier steps').click();
    await step.getByRole('link', { name: titles[3] }).click();
    await expect(step).toBeHidden();
    await expect(workbench.prompt.locator('[data-earlier-step="4"]')).toContainText('is an earlier step');
    await takeScreenshots(page, 'register-earlier-step');
    await workbench.prompt.getByRole('link', { name: `Back to step ${slip.step}` }).click();
    await expect(step).toBeVisible();
  });

  await submit(built[slip.step]!, `Step ${slip.step} passed`, slip.step + 1);
  await workbench.verdict.getByRole('tab', { name: /Submissions/ }).click();
  await expect(workbench.verdict.getByRole('listitem').nth(1)).toContainText(heading);
});
