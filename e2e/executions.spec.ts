import type { Page } from '@playwright/test';
import { lateWin } from '#content/families/election/words/testing/pollers.ts';
import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { paidTwice, paidTwiceCited } from '#content/katas/idempotent-payments/words/testing/paid-twice.ts';
import { twoLeaders, twoLeadersCited } from '#content/katas/raft-election/words/testing/two-leaders.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { newestOf } from './harness/data/attempts.ts';
import { brokenRule, failedVerdict, verdictShowing } from './harness/data/failed-verdict.ts';
import { correct, mutant } from './harness/data/sources.ts';
import { storeJudged } from './harness/data/stored-work.ts';
import { passMinutes, tellOf } from './harness/data/time.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

/**
 * `store` saves a submission with a verdict and returns its execution's URL. `address` is such a URL for the first
 * kata.
 */
const execution = test.extend<{ store: (verdict: Verdict, rule: string) => Promise<string>; address: string }>({
  store: ({ database, account }, provide) =>
    provide(async (verdict, rule) => {
      const attempt = await someAttempt(database, account.id, { kata: verdict.kata });
      const { id } = await storeJudged(database, attempt, verdict);
      return `/submissions/${id}/executions/${rule}`;
    }),
  address: async ({ store }, provide) => provide(await store(failedVerdict, brokenRule)),
});

const headline = (await findShippedRule('logical-clocks', brokenRule))!.headline!;

const current = (page: Page) => page.getByRole('listitem').and(page.locator('[aria-current=step]'));

execution(
  'a learner steps through a counterexample by keyboard, and a link opens the same moment',
  async ({ signedIn: page, address }) => {
    await page.goto(`${address}?at=99`);
    await expect(page.getByRole('heading', { name: headline })).toBeVisible();
    await expect.poll(() => page.title()).toContain(`${headline}, event by event`);
    await expect(current(page)).toContainText('Receives a message');
    await expect(page.getByRole('slider')).toHaveAttribute('aria-valuetext', 'Event 2 of 2, tick 3, broken rule');
    await takeScreenshots(page, 'execution', expectAccessible, { bothLooks: true });
    await page.emulateMedia({ forcedColors: 'active' });
    await expectAccessible(page);
    await page.emulateMedia({ forcedColors: null });

    await page.keyboard.press('ArrowLeft');
    await expect(current(page)).toContainText('Process 0');
    await page.keyboard.press('2');
    await expect(page.getByRole('button', { name: 'All', exact: true })).toHaveAttribute('aria-pressed', 'true');
    await expect(current(page)).toContainText('Process 2');
    await expect(page).toHaveURL(/\?at=1$/);
    await page.reload();
    await expect(current(page)).toContainText('Process 2');
    await page.keyboard.press('v');
    await expect(page.getByRole('heading', { name: 'After event 4, at tick 3' })).toBeVisible();

    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('button', { name: 'Previous event' }).click();
    await page.getByRole('button', { name: /^Process 0/, expanded: false }).click();
    await expect(current(page)).toBeVisible();
    await page.getByRole('button', { name: 'State' }).click();
    await expect(page.getByRole('rowheader', { name: 'Lamport' }).first()).toBeVisible();
  },
);

execution(
  'a phone opens a tall diagram at its violation, and leaves the panes’ widths alone @slow',
  async ({ signedIn: page, store }) => {
    await store(verdictShowing('raft-election', twoLeaders, twoLeadersCited), twoLeadersCited.rule);
    const workbench = new Workbench(page);
    await page.setViewportSize({ width: 390, height: 700 });
    await page.goto('/katas/raft-election');
    await page.locator('[data-editor=ready]').waitFor({ state: 'attached' });
    await page.getByRole('navigation', { name: 'Panes' }).getByRole('button', { name: 'Verdict' }).click();
    await expect(workbench.verdict.locator('.badge-broken')).toBeInViewport();
    await expect(workbench.verdict.getByRole('img', { name: /^Node 0 starts/ })).not.toBeInViewport();

    // The marks that have scrolled out of sight stay one click away.
    await workbench.verdict.locator('.st-window').evaluate((scroller) => scroller.scrollTo({ top: 0 }));
    await expect(workbench.verdict.locator('.badge-broken')).not.toBeInViewport();
    await workbench.verdict.getByRole('group', { name: 'Marked events below' }).getByRole('button').last().click();
    await expect(workbench.verdict.locator('.badge-broken')).toBeInViewport();

    await page.setViewportSize({ width: 1440, height: 900 });
    await page.reload();
    await workbench.untilReady();
    expect((await workbench.editor.boundingBox())?.width).toBeGreaterThan(680);
  },
);

test('in an attempt the viewer keeps the clock, Esc returns to the code, and one key tries the fix @slow', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  const { keyboard } = page;
  const input = workbench.editor.getByRole('textbox', { name: 'Your solution' });
  const back = page.getByRole('button', { name: 'Back to my code' });
  await workbench.open('/katas/logical-clocks', 'timed');
  const verdict = await workbench.judge(mutant('receive-does-not-tick.ts').source, 'failed');
  const address = await verdict.getByRole('link', { name: 'Step through' }).first().getAttribute('href');
  await expect(input).toBeFocused();
  await expect(verdict.getByRole('link', { name: 'Step through' }).first()).toContainText('Alt V');
  await keyboard.press('Alt+v');
  await back.click();
  await expect(verdict).not.toContainText('edited since');

  await workbench.expectSaved('saved');
  await page.reload();
  await workbench.untilReady();
  await page.getByRole('banner').getByRole('button', { name: 'Run' }).click();
  const replay = workbench.verdict.locator('[data-replay=replayed]');
  await expect(replay.getByRole('heading', { level: 2 })).toHaveText('It still breaks');
  await workbench.expectRun('ran');

  await workbench.paste(correct);
  await workbench.typeLine('// v is a letter here');
  await keyboard.press("Control+'");
  await expect(replay).toContainText('One execution isn’t a pass');
  await expect(input).toBeFocused();
  await takeScreenshots(page, 'workbench-replay', expectAccessible);
  expect(await database.submission.count({ where: { accountId: account.id } })).toBe(1);
  await keyboard.press('Alt+v');
  await expect(page.getByRole('region', { name: 'Execution diagram' })).toContainText('[1,1]');
  await back.click();

  await workbench.verdict.getByRole('tab', { name: 'Verdict' }).click();
  await keyboard.press('v');
  await expect(page.getByRole('timer')).toContainText('left of 20:00');
  await expect(current(page)).toBeVisible();
  await takeScreenshots(page, 'execution-in-attempt', expectAccessible);
  await page.getByRole('button', { name: 'Export' }).click();
  await keyboard.press('Escape');
  await expect(back).toBeVisible();
  await keyboard.press('Escape');
  await expect(input).toBeFocused();
  await workbench.expectCaret(2, 1);
  await keyboard.press('Control+Z');
  await workbench.expectCaret(1, 22);

  await keyboard.press('Control+3');
  await keyboard.press('v');
  await expect(back).toBeVisible();
  await page.goBack();
  await expect(workbench.verdict.getByRole('tabpanel')).toBeFocused();

  // The execution's own page, as a new tab or the home page opens it.
  await workbench.expectSaved('saved');
  await page.goto(address!);
  await expect(page.getByRole('timer')).toContainText('left of 20:00');
  await expect(async () => {
    await keyboard.press('Escape');
    await expect(page).toHaveURL('/katas/logical-clocks', { timeout: 1000 });
  }).toPass();
  await expect(workbench.text).toContainText('// v is a letter here');

  await test.step('the deadline submits the last words typed, although the viewer is open', async () => {
    await workbench.untilReady();
    await page.route('**/api/drafts/*', (route) => route.abort());
    await workbench.typeLine('// last words');
    await keyboard.press('Control+3');
    await keyboard.press('v');
    await expect(back).toBeVisible();

    const { id, deadlineAt } = await newestOf(database, account);
    await page.unrouteAll();
    await passMinutes(database, id, (deadlineAt!.getTime() - Date.now() - 2000) / 60_000);
    await tellOf(database, id);
    await expect(page.getByRole('timer')).toContainText('saved work submitted', { timeout: 60_000 });
    const last = await database.submission.findFirstOrThrow({ where: { attemptId: id, by: 'deadline' } });
    expect(Buffer.from(last.source).toString()).toContain('// last words');
    await keyboard.press('Escape');
    await expect(workbench.text).toContainText('// last words');
  });
});

execution('an instructor shows an execution full screen without a keyboard', async ({ signedIn: page, address }) => {
  await page.goto(address);
  await page.getByRole('button', { name: 'View', exact: true }).click();
  await page.getByRole('button', { name: 'Full screen' }).click();
  await expect(page.getByRole('link', { name: 'Lamport and vector clocks' })).toBeHidden();
  await expect(page.getByRole('heading', { name: headline })).toBeVisible();
  await page.getByRole('button', { name: 'Previous event' }).click();
  // Ticks 1 and 2 are not causes, so the step skips them.
  await expect(page.getByText('tick 0', { exact: true })).toBeVisible();
  await page.getByRole('slider').press('PageDown');
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuetext', /broken rule/);
  await page.getByRole('button', { name: 'Exit' }).click();
  await expect(page.getByRole('link', { name: 'Lamport and vector clocks' })).toBeVisible();
});

execution('every shortcut works in an election’s viewer @slow', async ({ signedIn: page, store }) => {
  await page.goto(await store(verdictShowing('raft-election', twoLeaders, twoLeadersCited), twoLeadersCited.rule));
  const picture = page.getByRole('region', { name: 'Counterexample', exact: true });
  await picture.getByRole('button', { name: /Crashes/ }).click();
  const steps = [
    [']', 'Restarts from disk'],
    ['[', 'Crashes'],
    ['ArrowRight', '2 of 3 votes: leader of term 1'],
    ['Home', 'Starts'],
    ['End', 'second leader'],
    ['ArrowLeft', 'though it had voted for 0'],
    ['m', 'second leader'],
  ] as const;
  for (const [key, told] of steps) {
    await page.keyboard.press(key);
    await expect(current(page)).toContainText(told);
  }
  await page.keyboard.press('c');
  await expect(picture).toHaveAttribute('data-cone', 'off');
  await page.keyboard.press('t');
  await expect(picture).toContainClass('picture-right');

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('slider').fill('3');
  await page.getByRole('button', { name: 'Copy link to this event' }).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain(`${new URL(page.url()).pathname}?at=3`);
  await page.goto(await copied());
  await expect(page.getByRole('heading', { name: 'After event 4, at 162 ms' })).toBeVisible();
  await expectAccessible(page);
});

execution('a payment’s calls fit into four columns @slow', async ({ signedIn: page, store }) => {
  await page.goto(await store(verdictShowing('idempotent-payments', paidTwice, paidTwiceCited), paidTwiceCited.rule));
  const story = page.getByRole('region', { name: 'Execution events' });
  await expect(story.getByRole('columnheader')).toHaveText(['ms', 'From', 'Call', 'Result']);
  const [table, pane] = await Promise.all([story.locator('table').boundingBox(), story.boundingBox()]);
  expect(table!.width).toBeLessThanOrEqual(pane!.width);
  await expectAccessible(page);
});

execution(
  'polls fold, the viewer opens on the node at fault, and a link opens a fold @slow',
  async ({ signedIn: page, store }) => {
    const { trace, ...cited } = await lateWin();
    const address = await store(
      verdictShowing('election-on-etcd', trace, { rule: 'one-leader', ...cited }),
      'one-leader',
    );
    const story = page.getByRole('region', { name: 'Execution events' });
    await page.goto(`${address}?at=15`);
    await expect(current(page)).toContainText('lease B3 begins');
    await page.goto(address);
    await expect(current(page)).toContainText(/Node A.*leads with token/);
    await expect(page.locator('[data-bar^=lease]').first()).toBeAttached();
    await story.getByRole('button', { name: 'B: 4 more rounds of grant, txn' }).click();
    await expect(story).toContainText('lease B2 begins');

    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(address);
    await expect(page.locator('.picture-ring')).toBeInViewport();
    await page.goto('/katas/election-on-etcd');
    await page.locator('[data-editor=ready]').waitFor({ state: 'attached' });
    await page.getByRole('navigation', { name: 'Panes' }).getByRole('button', { name: 'Verdict' }).click();
    await expect(page.getByRole('img', { name: /^Node A gets the answer to txn/ })).toBeInViewport();
  },
);
