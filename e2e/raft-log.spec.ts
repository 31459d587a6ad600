// @full In CI, break-it.spec.ts shows Figure 8 and the logs.
import { readFileSync } from 'node:fs';
import { mutantOf } from '#content/testing/mutants.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount, signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { inMinutes } from './harness/data/exam.ts';
import { CoursePage } from './harness/pages/course.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'raft-log';
const title = 'Raft log replication';
const solution = readFileSync(new URL(`../content/katas/${kata}/solutions/figure-two.ts`, import.meta.url), 'utf8');
const { source: figureEight } = await mutantOf(kata, 'figure-eight');

test('a learner fails on Figure 8, steps through the logs to the lost entry, and passes', async ({
  signedIn: page,
  account,
  database,
}) => {
  test.slow();
  const workbench = new Workbench(page);
  await someAttempt(database, account.id, { kata });
  await workbench.open(`/katas/${kata}?language=typescript`);
  const failed = await workbench.judge(figureEight, 'failed');
  await expect(failed).toContainText('Lost: entry 1, “a” of term 1');
  await takeScreenshots(page, 'raft-log-failed', expectAccessible);

  await failed.getByRole('link', { name: 'Step through' }).first().click();
  const step = page.getByRole('listitem').and(page.locator('[aria-current=step]'));
  const picture = page.getByRole('region', { name: 'Execution diagram' });
  const log = (node: number) => picture.getByRole('row', { name: `Node ${node}` });
  const box = (node: number) => log(node).getByRole('img');
  const commitIndex = (node: number) => log(node).getByRole('cell').last();

  await expect(step).toContainText('commits “a” of term 1');
  await expect(box(0)).toHaveAccessibleName('“a” of term 1, committed');
  await expect(commitIndex(0)).toHaveText('1');
  await expect(log(2)).toContainText('down, on disk');
  await expect(box(2)).toHaveAccessibleName('“b” of term 2');

  await page.keyboard.press('ArrowLeft');
  await expect(commitIndex(0)).toHaveText('0');
  await expect(box(1)).toHaveAccessibleName('“a” of term 1');
  await page.keyboard.press('ArrowLeft');
  await expect(step).toContainText('leads term 3');
  await expect(box(1)).toHaveCount(0);

  await page.keyboard.press('v');
  await expect(log(2)).toContainText('leader, term 4');
  await expect(box(0)).toHaveAccessibleName('“a” of term 1, committed, lost');
  await takeScreenshots(page, 'raft-log-execution', expectAccessible, { bothLooks: true });
  await page.keyboard.press('ArrowLeft');
  await expect(step).toContainText('node 2’s log ends in term 2 and its own in term 1');
  await expect(picture).not.toContainText('Lost:');

  await page.keyboard.press('Escape');
  await expect(workbench.editor).toBeVisible();
  await workbench.judge(solution, 'passed');
  await takeScreenshots(page, 'raft-log-passed');
});

const wrongLine = 'this.next[from] = Math.max(1, message.index);';
/** A late refusal raises the next index. The rule breaks only in `tick`, far from this line. */
const trustsRefusals = readFileSync(
  new URL(`../content/katas/${kata}/solutions/one-at-a-time.js`, import.meta.url),
  'utf8',
)
  .replaceAll(/#(?=next|match)/g, '')
  .replace('this.log[prevLogIndex - 1].term : 0', '(this.log[prevLogIndex - 1]?.term ?? 0) : 0')
  .replace('else if (this.next[from] > 1)', 'else')
  .replace('this.next[from] -= 1;', wrongLine);

test('a learner finds a wrong next index from their own variables, in two clicks', async ({ signedIn: page }) => {
  test.slow();
  const workbench = new Workbench(page);
  // In practice, the verdict would lead with the steps that passed.
  await workbench.open(`/katas/${kata}?language=javascript`, 'timed');
  const failed = await workbench.judge(trustsRefusals, 'failed');
  await expect(failed).toContainText('A request pointed outside the log');
  await expect(failed.locator('.badge-broken')).toBeInViewport();
  await takeScreenshots(page, 'variables-verdict');

  await failed.getByRole('link', { name: 'Step through' }).first().click();
  const step = page.getByRole('listitem').and(page.locator('[aria-current=step]'));
  const fields = page.getByRole('region', { name: /own fields$/ });
  const acted = page.getByRole('region', { name: 'Code at this event' }).locator('mark').first();
  await expect(step).toContainText('sends an index outside its log');
  await fields.getByRole('button', { name: /^next/ }).click();
  await expect(step).toContainText(/Receives a refusal.*changes next/);
  await expect(fields.getByRole('button', { name: /was 2\s*, now 3/ })).toBeInViewport();
  await expect(fields).toContainText(/next.*commitIndex/);
  await expect(fields.getByRole('button', { name: /^#/ })).toHaveText([/^#env private/]);
  await expect(acted).toBeInViewport({ ratio: 0.99 });
  await takeScreenshots(page, 'variables-diagram', expectAccessible);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('button', { name: /changes next/, expanded: false }).click();
  await page.getByRole('button', { name: 'State', exact: true }).click();
  await expect(acted).toBeInViewport({ ratio: 0.99 });
  await page.setViewportSize({ width: 1440, height: 900 });
  await takeScreenshots(page, 'variables-state', expectAccessible, { bothLooks: true });

  await fields.getByRole('button', { name: /^next/ }).click();
  await expect(step).toContainText(/leads term 3; changes next and match/);
  await expect(acted).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press('ArrowDown');
  await expect(fields.getByRole('button').nth(1)).toBeFocused();
  await takeScreenshots(page, 'variables-change-before');

  await page.keyboard.press('f');
  await expect(page.locator('.own-fields, .acting-code')).toHaveCount(0);
});

test('a learner finds Raft’s log under the election, and passes it in every mode', async ({ signedIn: page }) => {
  test.slow();
  const workbench = new Workbench(page);
  await page.goto('/');
  await takeScreenshots(page, 'sequel-home', expectAccessible);
  await page.locator('[data-kata=raft-election] + li').getByRole('link', { name: title }).press('Enter');
  await expect(page.getByRole('main')).toContainText(`Consensus · ${title} · Builds on Raft leader election`);
  await workbench.begin('practice');
  await workbench.judge(figureEight, 'failed');
  await workbench.judge(solution, 'passed');
  await workbench.endPassed();
  const wild = page.getByRole('region', { name: 'In the wild' });
  await expect(wild).toContainText('LogCabin, issue 44');
  await wild.scrollIntoViewIfNeeded();
  await takeScreenshots(page, 'sequel-passed', expectAccessible);

  for (const mode of ['timed', 'from-memory'] as const) {
    await workbench.open(`/katas/${kata}`, mode);
    await workbench.type(solution);
    await workbench.submit();
    await workbench.expectVerdict('passed');
    await workbench.endPassed();
  }
  await page.goto('/katas');
  await expect(page.locator(`[data-kata=${kata}] [data-reached=true]`)).toHaveCount(3);
  await expect(page.locator('[data-kata=raft-election] [data-reached=true]')).toHaveCount(0);
});

test.describe('with a cohort', () => {
  test.afterEach(async ({ database, other }) => {
    // A sitting keeps its cohort from being deleted.
    await removeAccount(database, other);
    await removeCohorts(database);
  });

  test('in an exam on Raft’s log, the mistake of Figure 8 costs only the last stage’s points @full', async ({
    signedIn: page,
    anotherBrowser,
    installation,
    account,
    other,
    database,
  }) => {
    test.slow();
    const cohortId = await makeCohort(database, account, other);
    await page.goto(`/cohorts/${cohortId}/course`);
    const window = { Opens: inMinutes(-1), Closes: inMinutes(60) };
    await new CoursePage(page).add(kata, { Points: '40', 'Partial credit': true, Supervised: true, ...window });
    await takeScreenshots(page, 'sequel-course');

    const context = await anotherBrowser();
    await signIn(context, installation, other);
    const learner = await context.newPage();
    const workbench = new Workbench(learner);
    await learner.goto('/');
    await learner.getByRole('link', { name: 'Go to the exam', exact: true }).click();
    await learner.getByRole('button', { name: 'Start the exam' }).click();
    await workbench.untilReady();
    await workbench.type(figureEight);
    await workbench.submit();
    await workbench.expectVerdict('failed');

    await page.goto(`/cohorts/${cohortId}`);
    await takeScreenshots(page, 'sequel-board');
    await expect(page.locator(`td[data-stop=${kata}]`)).toContainText('32');
  });
});
