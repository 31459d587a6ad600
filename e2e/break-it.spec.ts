// @slow
import type { Page } from '@playwright/test';
import { movesMax } from '#contract/game/steering.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { passCodingKatas } from './harness/data/completion.ts';
import { expect, test } from './harness/test.ts';

const movesOn = (page: Page) => page.getByRole('list', { name: 'Your moves' }).getByRole('listitem');
const lessonOn = (page: Page) => page.getByRole('heading', { name: /^The bug: / });
const expectDrawn = (page: Page, moves: number) =>
  expect(page.getByRole('img', { name: `Space-time diagram of ${moves} move` })).toBeVisible();

async function openLevel(page: Page, level: string): Promise<void> {
  await page.goto(`/break-it/${level}`);
  await expectDrawn(page, 0);
}

/** Two nodes campaign, and node 1 gets node 0's request. */
const firstRaftWin = '01a\n';

test.beforeEach(({ database, account }) => passCodingKatas(database, account, { bothClocks: false }));

test('a learner wins a Raft level by keyboard alone, and no move needs a request', async ({
  signedIn: page,
  database,
  account,
}) => {
  const { keyboard } = page;
  const asked: string[] = [];
  page.on('request', (request) => request.url().includes('/api/') && asked.push(new URL(request.url()).pathname));
  await openLevel(page, 'raft-election/6');
  await expect(page.getByRole('button', { name: 'Show in class' })).toHaveCount(0);
  await takeScreenshots(page, 'break-it-new');

  await test.step('the timers stay in place as messages pile up and nodes crash', async () => {
    const place = () => page.getByRole('button', { name: 'Fire: Node 0' }).boundingBox();
    const first = await place();
    for (const key of ['0', '1', '2', '0', 'Shift+1', 'Shift+2']) await keyboard.press(key);
    await expectDrawn(page, 6);
    expect(await place()).toEqual(first);
    await keyboard.press('r');
  });

  await test.step('moves are announced, and undo and hints are free', async () => {
    await keyboard.type('0a\n\nx');
    await expect(page.getByRole('status', { name: 'Last move' })).toContainText('Move 4. Drop heartbeat');
    await keyboard.type('uhh');
    await expect(movesOn(page)).toHaveText([/^Fire node 0/, /votes for node 0/, /leader of term 1/]);
    await expect(page.getByText('Hint 2 of 3.')).toBeVisible();
    expect(asked).toEqual(['/api/levels/raft-election/6']);
    await takeScreenshots(page, 'break-it', expectAccessible, { thorough: true });
    await keyboard.press('s');
    await expect(page.getByRole('dialog')).toContainText('export class');
    await expect(page.locator('mark')).toHaveCount(0);
    await takeScreenshots(page, 'break-it-source', expectAccessible);
    await keyboard.press('Escape');
  });

  await test.step('a reload keeps the moves, and neither the page nor the storage has the program', async () => {
    expect(await (await page.reload())!.text()).not.toContain('votedFor');
    await expectDrawn(page, 3);
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('votedFor');
  });

  await test.step('the focus stays among the moves when its button goes', async () => {
    await page.getByRole('button', { name: /^Drop/ }).press('Enter');
    await expectDrawn(page, 4);
    await expect(page.getByRole('region', { name: 'Your move' })).toBeFocused();
  });

  await test.step('the win is recorded, and shows the bug and its fix', async () => {
    for (const key of ['Shift+1', 'Shift+1', '2', 'ArrowDown', 'ArrowDown', 'Enter', 'Enter', 'Enter'])
      await keyboard.press(key);
    await expect(page.getByRole('heading', { name: 'Two leaders, in 9 moves' })).toBeVisible();
    await expect(lessonOn(page)).toBeVisible();
    await expect(page.locator('ins')).toContainText('this.save();');
    await expect(page.locator('mark')).toBeVisible();
    await expect(page.getByText('One vote per node and term, at move 8')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Try for par' })).toBeVisible();
    expect(await database.win.findMany({ where: { accountId: account.id } })).toMatchObject([{ moveCount: 9 }]);
    await takeScreenshots(page, 'break-it-won', expectAccessible, { thorough: true });
    await keyboard.press('ArrowRight');
    await expect(page).toHaveURL(/\/7$/);
    await expectDrawn(page, 0);
  });
});

test('a learner wins a payments level by touch at 390 px', async ({ browser, installation, account }) => {
  const phone = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    colorScheme: 'dark',
  });
  await signIn(phone, installation, account);
  const page = await phone.newPage();
  const tap = (name: RegExp) => page.getByRole('button', { name }).tap();
  await openLevel(page, 'idempotent-payments/1');
  await tap(/^Program/);
  await expect(page.getByText('The bug is in these lines.')).toBeVisible();
  for (const name of [/^Play/, /^Fail/, /^Undo/, /^Take effect: store.insert/, /^Send a retry/, /^B store.insert/])
    await tap(name);
  await expectAccessible(page);
  await takeScreenshots(page, 'break-it-payments');
  expect(await page.locator('.game-panes').evaluate(({ scrollWidth }) => scrollWidth)).toBe(390);
  await tap(/^Take effect: store.insert/);
  await tap(/^Take effect: store.get/);
  await expect(page.getByText('That is par')).toBeInViewport();
  await expect(lessonOn(page)).toBeInViewport();
  await expect(page.locator('svg.st .badge-broken')).toBeInViewport();
  await expectAccessible(page, false);
  await takeScreenshots(page, 'break-it-payments-won');
  await tap(/^Play again/);
  await expectDrawn(page, 0);
  await phone.close();
});

test('the server plays if the worker fails, and a win that could not be sent is kept', async ({
  signedIn: page,
  database,
  account,
}) => {
  const recorded = () => database.win.count({ where: { accountId: account.id } });
  const unsent = page.getByRole('alert').filter({ hasText: 'Your win isn’t recorded yet' });
  await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
  await page.route('**/wins', (route) => route.abort());
  await Promise.all([page.waitForResponse('**/positions'), openLevel(page, 'raft-election/1')]);
  await page.keyboard.type(firstRaftWin);
  await expect(unsent).toBeVisible();
  await page.reload();
  await expectDrawn(page, 0);
  await expect(unsent).toBeVisible();
  expect(await recorded()).toBe(0);
  await page.unroute('**/wins');
  await unsent.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByText('your best 3')).toBeVisible();
  expect(await recorded()).toBe(1);
});

test('coming back to a level keeps its game, unless a clock has started meanwhile', async ({
  signedIn: page,
  database,
  account,
}) => {
  const comeBack = () => page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await openLevel(page, 'raft-election/1');
  await page.keyboard.type('0h');
  await Promise.all([page.waitForResponse(/raft-election\/1\?_rsc/), comeBack()]);
  await page.keyboard.press('1');
  await expectDrawn(page, 2);
  await expect(page.getByText('Hint 1 of 3.')).toBeVisible();
  const clock = { limitSeconds: 3600, startedAt: new Date(), deadlineAt: new Date(Date.now() + 3_600_000) };
  await database.attempt.create({
    data: { accountId: account.id, kata: 'raft-election', number: 9, mode: 'timed', contentHash: '', ...clock },
  });
  await comeBack();
  await expect(page).toHaveURL(/\/learn(#.*)?$/);
  await expect(page.locator('.game')).toHaveCount(0);
});

test('a forged win is refused and not recorded', async ({ signedIn: page, database, account }) => {
  await page.route('**/wins', (route) => route.continue({ postData: { moves: ['fire 0'] } }));
  await openLevel(page, 'raft-election/1');
  const [answer] = await Promise.all([page.waitForResponse('**/wins'), page.keyboard.type(firstRaftWin)]);
  expect(answer.status()).toBe(422);
  await expect(page.getByRole('main').getByRole('alert')).toHaveText((await answer.json()).message);
  await expect(lessonOn(page)).toHaveCount(0);
  expect(await database.win.count({ where: { accountId: account.id } })).toBe(0);
});

test('a long game keeps its newest move in view, and says when it has reached the limit', async ({
  signedIn: page,
  account,
}) => {
  const moves = Array.from({ length: movesMax - 1 }, (_, nth) => (nth % 2 ? 'restart 0' : 'crash 0'));
  const kept = { [`break-it:game:${account.id}:raft-election:1`]: JSON.stringify(moves) };
  await page.addInitScript((items) => Object.assign(localStorage, items), kept);
  await page.goto('/break-it/raft-election/1');
  await expectDrawn(page, movesMax - 1);
  await page.keyboard.type('12');
  await expect(page.getByRole('main').getByRole('alert')).toContainText(`at most ${movesMax} moves`);
  await expect(page.locator('svg.st').getByText('timer fires')).toBeInViewport();
});

test('an instructor plays in class, enlarged and without their personal best', async ({
  signedIn: page,
  database,
  account,
}) => {
  await makeCohort(database, account);
  await openLevel(page, 'raft-election/1');
  await page.keyboard.type(firstRaftWin);
  await expect(page.getByText('your best 3')).toBeVisible();
  const titleHeight = async () => (await page.getByRole('heading', { level: 1 }).boundingBox())!.height;
  const usual = await titleHeight();
  await page.keyboard.press('f');
  await page.waitForFunction(() => document.fullscreenElement);
  await expect(page.getByText('your best')).toHaveCount(0);
  expect(await titleHeight()).toBeGreaterThan(usual * 1.3);
  await page.getByRole('link', { name: 'Next level' }).click();
  await expectDrawn(page, 0);
  // After a click, Enter does what the filled button says.
  await page.getByRole('button', { name: 'Fire: Node 0' }).click();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('status', { name: 'Last move' })).toContainText('Move 2. Deliver');
  await expectAccessible(page, false);
  await page.getByRole('button', { name: 'Leave full screen' }).click();
  await page.waitForFunction(() => !document.fullscreenElement);
  await removeCohorts(database);
});

test('a learner plays Figure 8 by keyboard, and sees the lost entry in the logs', async ({ signedIn: page }) => {
  const boxes = page.getByRole('table', { name: 'Logs' }).getByRole('img');
  await openLevel(page, 'raft-log/3');
  await expect(page.getByRole('region', { name: 'Your move' })).toContainText(
    'Node 1 can’t win: voters have newer logs',
  );
  await page.keyboard.type('0a\n\n\n\n');
  await expect(boxes.first()).toHaveAccessibleName('“a” of term 1, committed');
  await takeScreenshots(page, 'break-it-log', expectAccessible);
  await page.keyboard.press('2');
  await expect(lessonOn(page)).toContainText('an earlier term’s entry');
  await expect(boxes.first()).toHaveAccessibleName('“a” of term 1, committed, lost');
  await takeScreenshots(page, 'break-it-log-won');
});
