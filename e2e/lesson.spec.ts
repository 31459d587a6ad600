// @slow
import { readFileSync } from 'node:fs';
import { readSteps } from '#content/kata-files/read-kata.ts';
import { javaScriptStages } from '#content/katas/raft-election/testing/javascript-steps.ts';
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

test('a beginner builds Raft step by step, and sees red only for a step that they tried', async ({
  signedIn: page,
}) => {
  const titles = (await readSteps(kata)).map(({ title }) => title);
  const workbench = new Workbench(page);
  const verdict = workbench.verdict.locator('[data-verdict]');
  const step = workbench.prompt.locator('[data-step]');
  const submit = async (source: string, heading: string, current: number) => {
    await workbench.paste(source);
    await workbench.submit();
    await expect(verdict.getByRole('heading', { level: 2 })).toHaveText(heading, { timeout: 120_000 });
    await expect(step.getByRole('heading').first()).toHaveText(titles[current - 1]!);
  };
  await workbench.open(`/katas/${kata}`);
  await workbench.choose('javascript');

  await test.step('the task is the first step, and the whole task is one click away', async () => {
    await expect(step).toContainText(`Step 1 of ${titles.length}`);
    await takeScreenshots(page, 'lesson-first', expectAccessible);
    await workbench.prompt.getByRole('tab', { name: 'Whole task' }).click();
    await expect(workbench.prompt.getByRole('heading', { name: 'Roles' })).toBeVisible();
    await workbench.prompt.getByRole('tab', { name: 'Contract' }).click();
  });

  await test.step('a verdict leads with the step that it gains, and says what is next', async () => {
    await submit(after(1), 'Step 1 passed', 2);
    await expect(verdict).toContainText(`Next, step 2 of ${titles.length}: ${titles[1]}`);
    await expect(verdict).toHaveAttribute('data-unwritten');
    await expect(verdict.getByRole('article')).toBeHidden();
    await expect(verdict.locator('[data-stage=broken]')).toHaveCount(0);
    await takeScreenshots(page, 'lesson-gained', expectAccessible);
  });

  await test.step('a mistake in the step is red, and its counterexample is about that step', async () => {
    await submit(after(2).replace('this.votedFor = this.id;', ''), 'Step 2 failed', 2);
    await expect(verdict).not.toHaveAttribute('data-unwritten');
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

  await test.step('a step that breaks again joins the current one, also after a reload and on a phone', async () => {
    await submit(after(3), 'Steps 2 and 3 passed', 4);
    await submit(after(3).replace('this.votedFor = this.id;', ''), 'Step 2 no longer passes', 4);
    await page.setViewportSize({ width: 390, height: 844 });
    await page.reload();
    await workbench.untilReady();
    await page.getByRole('navigation', { name: 'Panes' }).getByRole('button', { name: 'Verdict' }).click();
    await takeScreenshots(page, 'lesson-lost');
    await verdict.getByRole('link', { name: 'Read the step' }).click();
    await expect(step.getByRole('heading', { name: `Step 2 no longer passes: ${titles[1]}` })).toBeVisible();
    await takeScreenshots(page, 'lesson-step');
  });

  // In CI, comparison.database.test.ts and use-lesson.test.ts start over.
  if (!isFull) return;
  await test.step('starting over begins the lesson again, and a reload does not undo that', async () => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await submit(after(6), 'Steps 2 to 6 passed', 7);
    await submit(after(1), 'Step 1 passed', 2);
    await page.reload();
    await expect(step).toHaveAttribute('data-step', '2');
  });
});
