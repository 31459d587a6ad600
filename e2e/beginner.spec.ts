// @slow
import { catalogue, judgedKatas } from '#content/catalogue.ts';
import { readExample } from '#content/kata-files/read-kata.ts';
import { levelSets } from '#content/level-sets.ts';
import { sample } from '#contract/testing/depth.ts';
import { requestFor } from '#ops/build/judge-example.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import {
  expectPlainWords,
  expectStartOnFirstScreen,
  listControls,
  wordsIn,
  wordsOn,
} from './harness/browser/plainness.ts';
import { correctElection } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

// A lone learner has installed the site, and so operates it.
test.use({ operator: true });

/** The first kata, a variant and a folder. */
const oneOfEachKind = ['logical-clocks', 'election-on-etcd', 'quorum-register'];

test('every code kata opens with its idea and one button, and few words lead there', async ({ signedIn: page }) => {
  await page.goto('/');
  // A beginner reads as far as the first button.
  const [toButton] = (await page.locator('body').innerText()).split(/(?<=Open kata)/);
  const home = wordsIn(toButton!);
  for (const { slug } of sample(judgedKatas, oneOfEachKind, (kata) => kata.slug)) {
    const steps = (await readExample(slug))?.steps ?? [];
    await page.goto(`/katas/${slug}`);
    await expect(page.locator('main .btn-primary')).toHaveText([/^Start practice/]);
    await expect(page.getByRole('radio').or(new Workbench(page).prompt)).toHaveCount(0);
    await expectStartOnFirstScreen(page, steps.length > 0 ? ['.opening-text', '.opening-example'] : ['.opening-text']);
    // The page shows the first caption already.
    const words = (await wordsOn(page)) + steps.slice(1).reduce((sum, { sentence }) => sum + wordsIn(sentence), 0);
    // Other katas also link to their relatives and to a level.
    expect.soft(words, slug).toBeLessThanOrEqual(slug === 'logical-clocks' ? 300 : 380);
    expect.soft(home + words, slug).toBeLessThanOrEqual(450);
    await takeScreenshots(page, `beginner-start-${slug}`);
  }
});

test('a beginner plays Raft, then writes it, among few controls and terms', async ({ signedIn: page }) => {
  const workbench = new Workbench(page);
  const look = async (name: string) => {
    await expectPlainWords(page);
    await takeScreenshots(page, `beginner-${name}`, expectAccessible);
  };
  const expectControls = async (most: number) => {
    const controls = await listControls(page);
    expect(controls.length, controls.join(' · ')).toBeLessThanOrEqual(most);
  };

  await test.step('home has one blue button', async () => {
    await page.goto('/');
    await expect(page.locator('.btn-primary')).toHaveText([/^Open kata/]);
    await expect(page.getByRole('navigation', { name: 'Main' }).getByRole('link')).toHaveText([
      'Katas',
      'Learn',
      'Progress',
    ]);
    // A kata may add its link and one to its levels, and nothing else.
    await expectControls(10 + catalogue.length + levelSets.length);
    await look('home');
  });

  await test.step('the third click is a move in a level', async () => {
    await page.getByRole('link', { name: 'Raft leader election' }).click();
    await expect(page.getByRole('region', { name: 'The idea' })).toContainText('Any two majorities share a node');
    await look('opening');
    await page.getByRole('link', { name: /^Play/ }).click();
    await expect(page.getByRole('main')).toContainText(levelSets[0]!.levels[0]!.title);
    await page.getByRole('button', { name: /timer/i }).first().click();
    await expect(page.locator('[data-moves="1"]')).toBeVisible();
    await look('level');
  });

  await test.step('practice shows a failure, and needs no way out', async () => {
    await workbench.open('/katas/raft-election');
    await workbench.judge(requestFor('wrong').source, 'failed');
    await expect(workbench.verdict.getByText('Step through').first()).toBeVisible();
    await expect(page.getByRole('banner').getByRole('button')).toHaveText([/^Run/, /^Submit/]);
    // The passed step's picture has three, and each mark that is out of sight has one.
    await expectControls(32);
    await look('failed');
  });

  await test.step('the hints lead to the solutions, which show only on request', async () => {
    await workbench.prompt.getByRole('button', { name: 'Show a hint' }).click();
    await page.getByRole('link', { name: 'See the solutions' }).click();
    await page.getByRole('link', { name: 'Show solutions' }).click();
    await expect(page.getByRole('main')).toContainText('Roles as objects');
    await look('solutions');
    await page.getByRole('link', { name: 'Back to practice' }).click();
    await workbench.untilReady();
  });

  await test.step('a pass in practice is a step, and folds the opening', async () => {
    await workbench.judge(correctElection, 'passed');
    await expectPlainWords(page);
    await workbench.endPassed();
    await expect(page.getByRole('textbox', { name: 'Your sentence' })).toBeEditable();
    await look('passed');
    await page.goto('/');
    await expect(page.locator('[data-kata=raft-election] [data-reached=true]')).toHaveText([/^Solved/]);
    await page.getByRole('link', { name: 'Raft leader election', exact: true }).click();
    await expect(workbench.prompt).toBeInViewport();
    await expect(page.getByRole('region', { name: 'The idea' })).toBeHidden();
    await expectStartOnFirstScreen(page);
    await look('task');
  });

  await test.step('the other two entries lead to the levels and to the pass', async () => {
    await page.getByRole('link', { name: 'Learn', exact: true }).click();
    await expect(page.getByRole('link', { name: /^Play level 1/ })).toHaveCount(levelSets.length);
    await look('learn');
    await page.getByRole('link', { name: 'Progress' }).click();
    await expect(page.getByText('Solved, not yet in time')).toBeVisible();
    await look('progress');
  });
});
