// @slow
import type { Page, Route } from '@playwright/test';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { newestOf } from './harness/data/attempts.ts';
import { saveElsewhere } from './harness/data/saved-elsewhere.ts';
import { passMinutes } from './harness/data/time.ts';
import { savedOf } from './harness/pages/analysis-desk.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

/** Blocks attempt news, so that nothing corrects the draft that a page opens with. */
const silenceNews = (page: Page) => page.route('**/api/attempts/*/events', (route) => route.abort());

/** Holds back requests for the newest draft until the returned function is called. Saves still go through. */
async function withholdDrafts(page: Page): Promise<() => Promise<void>> {
  let answer = () => {};
  const answered = new Promise<void>((resolve) => (answer = resolve));
  await page.route('**/api/drafts/**', async (route) => {
    if (route.request().method() === 'GET') await answered;
    // The editor may have stopped waiting for this request.
    await route.continue().catch(() => undefined);
  });
  return async () => {
    answer();
    await page.unroute('**/api/drafts/**');
  };
}

/** Runs in the page, and waits until the attempt's event stream reports its second revision. */
const untilTold = (attempt: string) =>
  new Promise<void>((resolve) => {
    const stream = new EventSource(`/api/attempts/${attempt}/events`);
    stream.addEventListener('state', ({ data }: MessageEvent<string>) => {
      if ((JSON.parse(data) as { draft: { revision: number } }).draft.revision < 2) return;
      stream.close();
      resolve();
    });
  });

/** Leaves by a link within one document, so that on Back Next shows the page as it was first rendered. */
async function leave(page: Page): Promise<void> {
  await page.getByRole('banner').getByRole('link').first().click();
  await page.waitForURL((at) => at.pathname === '/');
}
async function leaveAndReturn(page: Page): Promise<void> {
  await leave(page);
  await page.goBack();
}

test('Back restores the latest work in every language, and the language last shown', async ({ workbench }) => {
  const { page } = workbench;
  await silenceNews(page);
  await workbench.typeLine('// mine in TypeScript');
  await workbench.expectSaved('saved');
  await workbench.choose('javascript');
  await workbench.typeLine('// mine in JavaScript');
  await workbench.expectSaved('saved');
  await workbench.choose('typescript');
  await leaveAndReturn(page);
  // This must be the first text shown, so that nobody can type into an older one even briefly.
  await expect(workbench.text).toHaveText(/\S/);
  expect(await workbench.text.innerText()).toMatch(/mine.in.TypeScript/);
  await workbench.choose('javascript');
  await expect(workbench.text).toContainText('// mine in JavaScript');
  await workbench.expectSaved('clean');
});

test('Ctrl+Enter right after Back submits the latest work, but Back resumes no attempt that has run out', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  await workbench.open('/katas/logical-clocks', 'timed');
  await silenceNews(page);
  await workbench.typeLine('// mine');
  await workbench.expectSaved('saved');
  await leaveAndReturn(page);
  const submissions = () => database.submission.findMany({ where: { accountId: account.id } });
  await expect
    .poll(async () => (await workbench.submit(), (await submissions()).length), { intervals: [20], timeout: 60_000 })
    .toBeGreaterThan(0);
  for (const { source } of await submissions()) expect(Buffer.from(source).toString()).toContain('// mine');

  await leave(page);
  const { id } = await newestOf(database, account);
  await passMinutes(database, id, 21);
  await expect.poll(async () => (await newestOf(database, account)).end, { timeout: 60_000 }).toBe('expired');
  await page.goBack();
  await expect(workbench.start).toContainText('Time ran out');
  await expect(workbench.editor).toHaveCount(0);
});

test('the browser’s copy opens while the server is silent, and newer work follows', async ({
  workbench,
  account,
  database,
}) => {
  const { page } = workbench;
  await silenceNews(page);
  await workbench.typeLine('// from here');
  await workbench.expectSaved('saved');
  await leave(page);
  const { id } = await newestOf(database, account);
  const saveOnTop = async (source: string) => {
    const newest = await database.draft.findFirstOrThrow({ where: { attemptId: id }, orderBy: { revision: 'desc' } });
    await saveElsewhere(page, id, newest.revision, source);
  };
  await saveOnTop('// from elsewhere');

  const answer = await withholdDrafts(page);
  await page.goBack();
  await workbench.untilReady();
  await expect(workbench.text).toContainText('// from here');
  await expect(workbench.text).not.toContainText('// from elsewhere');
  await answer();
  await expect(workbench.text).toContainText('// from elsewhere', { timeout: 40_000 });

  await test.step('a page from the browser’s own cache catches up, too', async () => {
    await saveOnTop('// and later');
    await page.evaluate(() => window.dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })));
    await expect(workbench.text).toContainText('// and later');
  });

  await test.step('text typed before the server answers is compared with the newer draft', async () => {
    await leave(page);
    await saveOnTop('// once more');
    await withholdDrafts(page);
    await page.goBack();
    await workbench.untilReady();
    await workbench.typeLine('// typed meanwhile');
    await expect(page.getByRole('dialog')).toContainText('Your code was changed elsewhere');
  });
});

test('the editor shows a draft that was saved elsewhere, even while it was loading', async ({
  signedIn: page,
  account,
  database,
}) => {
  const { id } = await someAttempt(database, account.id);
  await saveElsewhere(page, id, 0, '// from elsewhere');
  const workbench = new Workbench(page);
  await workbench.open();
  await expect(workbench.text).toContainText('// from elsewhere');
  await leave(page);
  const overtakes = async (route: Route) => {
    const answer = await route.fetch();
    await saveElsewhere(page, id, 1, '// overtook the answer');
    await page.evaluate(untilTold, id);
    // By now this may have taken longer than an editor waits.
    await route.fulfill({ response: answer }).catch(() => undefined);
  };
  await page.route('**/api/drafts/**', overtakes, { times: 1 });
  await page.goBack();
  await expect(workbench.text).toContainText('// overtook the answer');
});

// The tests above go back to code, whose draft opens in the same way.
test('Back shows an explanation’s latest draft, or that it was submitted @full', async ({ signedIn: page }) => {
  const sentence = 'A leader needs a majority, majorities share a node, and no node votes twice in a term.';
  const field = page.getByRole('textbox', { name: 'Your sentence' });
  await page.goto('/explanations/raft-election');
  await expect(field).toBeEditable();
  await field.fill(sentence);
  await expect(savedOf(page)).toHaveAttribute('data-revision', '1');
  await leaveAndReturn(page);
  await expect(field).toBeEditable();
  expect(await field.inputValue()).toBe(sentence);

  await page.keyboard.press('Control+Enter');
  await expect(page.getByText('Ready to check')).toBeVisible();
  await leaveAndReturn(page);
  await expect(page.getByText('Ready to check')).toBeVisible();
  await expect(field).toHaveCount(0);
});
