// @slow
import type { Page } from '@playwright/test';
import { mutantOf } from '#content/testing/mutants.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { onTheClock } from './harness/data/stored-work.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'raft-election';
const { source, language } = await mutantOf(kata, 'votes-for-everyone');
const twoLeaders = 'single-leader-per-term';
let judged: Promise<Verdict> | undefined;

// One worker takes all these tests, so only one judge starts.
test.describe.configure({ mode: 'default' });

/** `store` saves the mutant with its real verdict, and returns the address under which its executions are. */
const raft = test.extend<{ store: (as?: Language) => Promise<string> }>({
  store: async ({ database, account }, provide) => {
    const verdict = await (judged ??= judge.grade({ kata, language, source, seed: 1 }));
    const { id: attemptId } = await someAttempt(database, account.id, { kata });
    await provide(async (as = language) => {
      const code = { kata, language: as, source: Buffer.from(source) };
      const { id } = await database.submission.create({
        data: { accountId: account.id, attemptId, ...code, state: 'done', verdict },
      });
      return `/submissions/${id}/executions`;
    });
    await removeCohorts(database);
  },
});

const takeOver = (page: Page) => page.getByRole('button', { name: 'Play from here' });
const afterMoves = (page: Page, moves: number) => page.locator(`.game[data-moves="${moves}"]`);
const brokenRules = (page: Page) => page.getByRole('group', { name: 'Broken rules' });

raft('the author plays on from an event, and Esc returns to that event', async ({ signedIn: page, store }) => {
  const { keyboard } = page;
  const slider = page.getByRole('slider');
  await page.goto(`${await store()}/${twoLeaders}`);
  await takeScreenshots(page, 'take-over-offered', expectAccessible);
  const step = await slider.inputValue();
  await page.getByRole('button', { name: 'Go to broken rule' }).click();
  await takeOver(page).click();
  // The game begins just before the move that broke the rule.
  await expect(afterMoves(page, 0)).toBeVisible();
  await expect(brokenRules(page).getByText('one leader per term')).toBeHidden();
  await expect(page.getByRole('region', { name: 'Your move', exact: true })).toBeFocused();
  await expect(brokenRules(page)).toContainText('One vote per node and term');
  await takeScreenshots(page, 'take-over-raft', expectAccessible);
  await keyboard.press('Escape');
  await expect(takeOver(page)).toBeFocused();

  // The viewer opened before the harm.
  await slider.fill(step);
  await slider.focus();
  await keyboard.press('o');
  await expect(afterMoves(page, 0)).toBeVisible();
  await expect(brokenRules(page).getByText('one leader per term')).toBeHidden();
  await keyboard.press('Enter');
  await expect(afterMoves(page, 1)).toBeVisible();
  // The viewer would go to its first event.
  await keyboard.press('Home');
  await keyboard.press('Escape');
  await expect(slider).toBeFocused();
  await expect(slider).toHaveValue(step);
  await expect(page.locator('li[aria-current=step]')).toBeInViewport();
});

raft('if the judge played the peers, the author starts from the beginning', async ({ signedIn: page, store }) => {
  await page.goto(`${await store()}/one-vote-per-term`);
  await takeOver(page).click();
  await expect(afterMoves(page, 0)).toContainText('with your code on every node');
});

raft('without a connection, the viewer stays and says what to do', async ({ signedIn: page, store }) => {
  await page.goto(`${await store()}/${twoLeaders}`);
  await page.route('**/static/chunks/**', (route) => route.abort());
  await takeOver(page).click();
  await expect(page.locator('.viewer').getByRole('alert')).toContainText('Check your connection');
});

raft(
  'nobody takes over Python, another person’s code or hidden work',
  async ({ signedIn: page, store, account, other, database, installation, anotherBrowser }) => {
    await page.goto(`${await store('python')}/${twoLeaders}`);
    await expect(page.getByRole('slider')).toBeVisible();
    await expect(takeOver(page)).toBeHidden();

    await makeCohort(database, other, account);
    const address = `${await store()}/${twoLeaders}`;
    const sendsCode = async (to: Page) => (await (await to.goto(address))!.text()).includes('@invariant');
    expect(await sendsCode(page)).toBe(true);
    await takeScreenshots(page, 'take-over-in-cohort');
    await page.setViewportSize({ width: 320, height: 640 });
    await expect(page.locator('.stepper .comments-button')).toBeInViewport({ ratio: 1 });
    const browser = await anotherBrowser();
    await signIn(browser, installation, other);
    const instructor = await browser.newPage();
    expect(await sendsCode(instructor)).toBe(true);
    await expect(instructor.getByRole('slider')).toBeVisible();
    await expect(takeOver(instructor)).toBeHidden();

    await database.attempt.updateMany({
      where: { accountId: account.id },
      data: { endedAt: new Date(), end: 'abandoned' },
    });
    await someAttempt(database, account.id, { kata, ...onTheClock(), mode: 'from_memory' });
    expect(await sendsCode(page)).toBe(false);
  },
);

test('in an attempt, Play from here keeps the clock and plays the code that was judged or replayed', async ({
  signedIn: page,
  account,
  database,
}) => {
  const { source } = await mutantOf('idempotent-payments', 'check-then-act-twice-the-money');
  const workbench = new Workbench(page);
  const { keyboard } = page;
  await someAttempt(database, account.id, { kata: 'idempotent-payments', ...onTheClock() });
  await workbench.open('/katas/idempotent-payments');
  await workbench.judge(`// as judged\n${source}`, 'failed');
  await workbench.paste(`// as replayed\n${source}`);
  await keyboard.press("Control+'");
  const replay = workbench.verdict.locator('[data-replay=replayed]');
  await expect(replay).toContainText('It still breaks');
  await workbench.paste('// a later draft');

  await workbench.verdict.getByRole('tab', { name: 'Verdict' }).click();
  await keyboard.press('v');
  await keyboard.press('Home');
  await keyboard.press('o');
  await expect(afterMoves(page, 0)).toContainText('// as judged');
  await expect(page.getByRole('timer')).toContainText('left of');
  await keyboard.press('Enter');
  await expect(afterMoves(page, 1)).toBeVisible();
  await takeScreenshots(page, 'take-over-payments', expectAccessible);
  await keyboard.press('Escape');
  await keyboard.press('v');
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuetext', /broken rule/);
  await keyboard.press('Escape');

  await workbench.verdict.getByRole('tab', { name: 'Run' }).click();
  await takeScreenshots(page, 'take-over-replay');
  await replay.getByRole('button', { name: 'Step through' }).click();
  await expect(page.getByRole('button', { name: /Copy link|Export/ })).toHaveCount(0);
  await page.getByRole('button', { name: 'Go to broken rule' }).click();
  await takeOver(page).click();
  await expect(afterMoves(page, 0)).toContainText('// as replayed');
  await page.goBack();
  await expect(workbench.text).toContainText('// a later draft');
});
