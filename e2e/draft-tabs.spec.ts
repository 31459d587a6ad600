// @slow
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { firstLines, newestOf } from './harness/data/attempts.ts';
import { saveElsewhere } from './harness/data/saved-elsewhere.ts';
import { starter } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test('a learner merges two diverged tabs, the history keeps both, and each tab follows the other', async ({
  workbench,
  context,
  account,
  database,
}) => {
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.page.route('**/api/drafts/**', (route) => route.abort());
  await second.typeLine('// from the second tab');
  await second.expectSaved('offline');
  await workbench.page.bringToFront();
  await workbench.typeLine('// from the first tab');
  await workbench.expectSaved('saved');

  await second.page.bringToFront();
  await second.page.unroute('**/api/drafts/**');
  const dialog = second.page.getByRole('dialog');
  await expect(dialog).toContainText('Your code was changed elsewhere', { timeout: 40_000 });
  await expect(dialog).toContainText('this tab differs by 1 line');
  await takeScreenshots(second.page, 'attempt-two-tabs', expectAccessible);
  await dialog.getByRole('button', { name: 'Compare and merge' }).click();
  await expect(dialog.locator('[data-diff=ready]')).toBeVisible();
  await expect(dialog.locator('.modified .view-lines')).toContainText('// from the second tab');
  await expect(dialog.locator('.original .view-lines')).toContainText('// from the first tab');
  await takeScreenshots(second.page, 'attempt-merge', expectAccessible, { bothLooks: true });
  await dialog.getByRole('textbox', { name: 'After' }).focus();
  await second.page.keyboard.press('Control+Home');
  await second.page.keyboard.insertText('// merged ');
  await dialog.getByRole('button', { name: 'Keep merged text' }).click();
  await second.expectSaved('saved');
  await expect(second.text).toContainText('// merged // from the second tab');

  await workbench.page.bringToFront();
  await expect(workbench.text).toContainText('// merged // from the second tab');
  expect(await firstLines(database, { attempt: { accountId: account.id } })).toEqual([
    '// from the first tab',
    '// merged // from the second tab',
  ]);

  const { page } = workbench;
  // Monaco reuses the elements of its lines in any order.
  const lines = () =>
    workbench.text
      .locator('.view-line')
      .evaluateAll((all: HTMLElement[]) =>
        all.sort((a, b) => a.offsetTop - b.offsetTop).map(({ textContent }) => textContent.replace(/\s/g, ' ')),
      );

  await test.step('undo and redo keep to a tab’s own edits after another tab’s text has arrived', async () => {
    await workbench.paste('// first\n// last');
    await page.keyboard.type('Mine');
    await workbench.expectSaved('saved');
    await second.page.bringToFront();
    await expect(second.text).toContainText('// lastMine');
    await second.typeLine('// theirs');
    await second.expectSaved('saved');
    await page.bringToFront();
    await expect.poll(lines).toEqual(['// theirs', '// first', '// lastMine']);
    await workbench.expectCaret(3, 12);
    await page.keyboard.press('Control+2');
    await page.keyboard.press('Control+Z');
    await expect.poll(lines).toEqual(['// theirs', '// first', '// last']);
    await page.keyboard.press('Control+Shift+Z');
    await expect.poll(lines).toEqual(['// theirs', '// first', '// lastMine']);
    await workbench.expectSaved('saved');
  });

  await test.step('the tab also follows into a language that its page lacks, and keeps its own text', async () => {
    await second.page.bringToFront();
    await expect(second.text).toContainText('// lastMine');
    await second.choose('python');
    await expect(second.text).toContainText('def local_event');
    await second.typeLine('# theirs');
    await page.bringToFront();
    await expect(workbench.text).toContainText('# theirs');
    await workbench.choose('typescript');
    await expect.poll(lines).toEqual(['// theirs', '// first', '// lastMine']);
  });
});

// The first test also keeps both drafts in the history.
test('taking the other tab’s draft keeps this tab’s in the history @full', async ({
  workbench,
  context,
  account,
  database,
}) => {
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.page.route('**/api/drafts/**', (route) => route.abort());
  await second.typeLine('// mine');
  await second.expectSaved('offline');
  await workbench.page.bringToFront();
  await workbench.typeLine('// theirs');
  await workbench.expectSaved('saved');
  await second.page.bringToFront();
  await second.page.unroute('**/api/drafts/**');
  await second.page.getByRole('dialog').getByRole('button', { name: 'Use other version' }).click({ timeout: 40_000 });
  await second.expectSaved('saved');
  await expect(second.text).toContainText('// theirs');
  expect(await firstLines(database, { attempt: { accountId: account.id } })).toEqual([
    '// theirs',
    '// mine',
    '// theirs',
  ]);
});

test('offline work outlives its attempt and can enter the next, unless that has a clock', async ({
  workbench,
  account,
  database,
}) => {
  const { page } = workbench;
  await page.route('**/api/**', (route) => route.abort());
  await workbench.typeLine('// never left this browser');
  await workbench.expectSaved('offline');
  const { id } = await newestOf(database, account);
  await saveElsewhere(page, id, 0, `// submitted\n${starter}`);
  await database.attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'handed_in' } });
  await page.goto('/robots.txt');
  await page.unrouteAll();

  await page.goto('/katas/logical-clocks');
  const kept = workbench.start.getByRole('region', { name: 'Kept in this browser' });
  await expect(kept).toContainText(/Practice, first attempt, written .*\d lines of code; 1 line differs/);
  await kept.getByRole('button', { name: 'View' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.locator('.modified .view-lines')).toContainText('// never left this browser');
  await expect(dialog.locator('.original .view-lines')).toContainText('// submitted');
  await takeScreenshots(page, 'attempt-kept-view', expectAccessible);
  await dialog.getByRole('button', { name: 'Close' }).click();

  await kept.getByRole('button', { name: 'Reuse' }).click();
  await expect(kept).toContainText('A new practice attempt will open with this text');
  await takeScreenshots(page, 'attempt-kept', expectAccessible);
  await workbench.begin('timed');
  await expect(workbench.text).toContainText('class Process');
  await expect(page.locator('body')).not.toContainText('never left this browser');
  await workbench.open();
  await expect(page.getByRole('region', { name: 'Kept in this browser' })).toHaveCount(0);
  await workbench.end();

  await kept.getByRole('button', { name: 'Reuse' }).click();
  await workbench.begin('practice');
  await expect(workbench.text).toContainText('// never left this browser');
  await workbench.expectSaved('saved');
  const newest = await newestOf(database, account);
  const [draft] = await database.draft.findMany({ where: { attemptId: newest.id } });
  expect(Buffer.from(draft!.source).toString()).toContain('// never left this browser');
  await workbench.toAbout();
  await expect(kept).toHaveCount(0);
});

test('unsaved work stays when another tab ends the attempt, and the page asks before it discards it', async ({
  signedIn: page,
  context,
}) => {
  const workbench = new Workbench(page);
  await workbench.open('/katas/logical-clocks', 'timed');
  await page.route('**/api/drafts/**', (route) => route.abort());
  await workbench.typeLine('// to be discarded');
  await workbench.expectSaved('offline');
  const second = new Workbench(await context.newPage());
  await second.open();
  await second.typeLine('// submitted');
  await second.expectSaved('saved');
  await second.end();
  await second.page.close();
  await page.bringToFront();
  const kept = workbench.start.getByRole('region', { name: 'Kept in this browser' });
  await kept.getByRole('button', { name: 'Discard' }).click({ timeout: 20_000 });
  await page.getByRole('dialog').getByRole('button', { name: 'Keep text' }).click();
  await kept.getByRole('button', { name: 'Discard' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Discard' }).click();
  await expect(kept).toHaveCount(0);
  await page.unrouteAll();
  await page.reload();
  await expect(workbench.start.getByRole('button', { name: /^Start / })).toBeVisible();
  await expect(kept).toHaveCount(0);
});
