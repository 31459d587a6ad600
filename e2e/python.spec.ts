// @slow
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mutantOf } from '#content/testing/mutants.ts';
import { isFull } from '#contract/testing/depth.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const correct = readFileSync(
  join(import.meta.dirname, '../content/katas/raft-election/solutions/figure-two.py'),
  'utf8',
);
const start = '    def start(self) -> None:\n';
const throwing = correct.replace(start, `${start}        raise ValueError("too soon")\n`);
const thrownAt = throwing.split('\n').findIndex((line) => line.includes('too soon')) + 1;

test('a learner writes, runs, submits and steps through Raft in Python', async ({ signedIn: page }) => {
  const workbench = new Workbench(page);
  const main = page.getByRole('main');
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));

  await test.step('the chosen language opens with its starter', async () => {
    await page.goto('/katas/raft-election');
    await workbench.pick('Python');
    await expect(workbench.start).toContainText('voted_for');
    await takeScreenshots(page, 'python-start');
    await workbench.begin('practice');
    await expect(workbench.prompt).toContainText('voted_for');
    await expect(workbench.editor).toContainText('solution.py');
    await expect(workbench.text).toContainText('raft_election');
  });

  await test.step('a run shows a traceback, and then the mended code’s events', async () => {
    await workbench.paste(throwing);
    await page.keyboard.press(`Control+'`);
    const error = (await workbench.expectRun('crashed')).getByText('ValueError: too soon');
    expect(await error.innerText()).toContain(`\n  line ${thrownAt}, in start`);
    await takeScreenshots(page, 'python-traceback', expectAccessible);
    await workbench.paste(correct);
    await page.keyboard.press(`Control+'`);
    await workbench.expectRun('ran');
    expect(asked.filter((url) => /editor\/(runner|world|frame)/.test(url))).toEqual([]);
  });

  await test.step('a mistake fails, and the viewer uses Python’s names', async () => {
    const { source } = await mutantOf('raft-election', 'vote-for-zero-is-falsy');
    const verdict = await workbench.judge(source, 'failed');
    await verdict
      .getByRole('link', { name: /^Step through/ })
      .first()
      .click();
    await expect(page.getByRole('rowheader', { name: 'voted_for' }).first()).toBeVisible();
    const slider = page.getByRole('slider');
    const step = (await slider.getAttribute('aria-valuetext'))!;
    await page.keyboard.press('ArrowLeft');
    await expect(slider).not.toHaveAttribute('aria-valuetext', step);
    await takeScreenshots(page, 'python-execution');
    await page.keyboard.press('Escape');
  });

  // go.spec.ts passes a kata in another language, and the content tests pass this solution.
  if (!isFull) return;
  await test.step('a pass leads to Python solutions, and the next kata offers Python', async () => {
    await workbench.judge(correct, 'passed');
    await workbench.endPassed();
    await expect(main.locator('figcaption')).toHaveText([/^Yours, Python, /, /, Python, /]);
    await expect(main.locator('.hljs-keyword').filter({ hasText: /^def$/ }).first()).toBeVisible();
    await takeScreenshots(page, 'python-solutions');
    await page.goto('/katas/logical-clocks');
    await expect(workbench.choice('Python')).toBeChecked();
  });
});
