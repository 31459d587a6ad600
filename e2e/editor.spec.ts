// @slow
import { isFull } from '#contract/testing/depth.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { starter } from './harness/data/sources.ts';
import { expect, test } from './harness/test.ts';

// editor-types.spec.ts tests the language service itself.
test.use({ languageService: isFull });

test('each language keeps its own draft across a reload, and is judged as that language', async ({
  workbench,
  account,
  database,
}) => {
  const { page } = workbench;
  const annotated = 'let counter: number = 1;';
  await workbench.paste('// in TypeScript\n');
  await workbench.choose('javascript');
  await expect(workbench.text).toContainText('class Process');
  await workbench.paste(annotated);
  await workbench.choose('typescript');
  await expect(workbench.text).toContainText('// in TypeScript');
  await workbench.choose('javascript');
  await page.reload();
  await workbench.untilReady();
  await expect(workbench.editor.getByRole('combobox', { name: 'Language' })).toHaveValue('javascript');
  await workbench.submit();
  await expect(await workbench.expectVerdict('rejected')).toContainText('On line 1, column 12');
  const [submission] = await database.submission.findMany({ where: { accountId: account.id } });
  expect(submission!.language).toBe('javascript');
  expect(Buffer.from(submission!.source).toString()).toBe(annotated);

  await test.step('starting over brings the language’s starter, and undo brings the draft back', async () => {
    const fromMenu = async (name: string) => {
      await workbench.editor.getByRole('button', { name: 'Editor menu' }).click();
      await workbench.editor.getByRole('button', { name }).click();
    };
    await workbench.choose('typescript');
    await fromMenu('Start over');
    await expect(page.getByRole('dialog').getByRole('button', { name: 'Keep my code' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(workbench.text).toContainText('// in TypeScript');
    await fromMenu('Start over');
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
    await expect(workbench.text).toContainText(starter.split('\n')[0]!);
    await fromMenu('Undo start over');
    await expect(workbench.text).toHaveText('// in TypeScript');
  });

  await test.step('a dialog closes when a narrow window hides its pane', async () => {
    await workbench.submit();
    await workbench.editor.getByRole('button', { name: 'Editor menu' }).click();
    await workbench.editor.getByRole('button', { name: 'Start over', exact: true }).click();
    await expect(page.locator(':modal')).toBeVisible();
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(page.locator(':modal')).toHaveCount(0);
  });
});

// draft-offline.spec.ts also finds a draft again.
test('a draft survives closing the tab, and only its author gets it @full', async ({ workbench, account }) => {
  const { page } = workbench;
  await page.keyboard.press('Control+2');
  await page.keyboard.press('Control+Home');
  await page.keyboard.type('// Half a thought of mine');
  await page.keyboard.press('Enter');
  await workbench.expectSaved('saved');
  await page.close();

  const again = await page.context().newPage();
  await again.goto('/katas/logical-clocks');
  await again.locator('[data-editor=ready]').waitFor();
  await expect(again.locator('.view-lines')).toContainText('// Half a thought of mine');
  // By their text: the previous test's page may write its copy into the reused context as it closes.
  const stored = await again.evaluate(() => Object.entries<string>(localStorage));
  const keys = stored.filter(([, copy]) => copy.includes('Half a thought')).map(([key]) => key);
  expect(keys).toEqual([expect.stringContaining(account.id)]);
});

test('a new workbench shows three panes on a desktop, two on a tablet and one on a phone', async ({ workbench }) => {
  const { page } = workbench;
  await expect(workbench.prompt).toContainText('Order events by cause');
  if (isFull) await workbench.untilTyped(/TypeScript ready/);
  await takeScreenshots(page, 'workbench', expectAccessible);
  await page.setViewportSize({ width: 768, height: 1024 });
  await expect(workbench.prompt).toBeVisible();
  await page.getByRole('navigation', { name: 'Side pane' }).getByRole('button', { name: 'Verdict' }).click();
  await page.keyboard.press('Control+2');
  for (const pane of [workbench.verdict, workbench.editor]) await expect(pane).toBeInViewport({ ratio: 0.99 });
  await expect(workbench.prompt).toBeHidden();
  // A laptop at 200% zoom.
  await page.setViewportSize({ width: 720, height: 450 });
  await expect.poll(async () => (await page.locator('[data-editor]').boundingBox())?.height).toBeGreaterThan(14 * 20);
  await page.setViewportSize({ width: 390, height: 844 });
  const panes = page.getByRole('navigation', { name: 'Panes' });
  await panes.getByRole('button', { name: 'Task' }).click();
  await expect(workbench.prompt).toBeVisible();
  await expect(workbench.editor).toBeHidden();
  await panes.getByRole('button', { name: 'Verdict' }).click();
  await expect(workbench.verdict).toContainText('Submit sends your code to the judge');
  await expect(workbench.prompt).toBeHidden();
  await panes.getByRole('button', { name: 'Code' }).click();
  await page.getByRole('contentinfo').getByRole('button', { name: 'Submit' }).click();
  await expect(workbench.verdict).toBeVisible();
  await workbench.expectVerdict('crashed');

  await test.step('running or submitting by keyboard on a phone takes the learner to the result', async () => {
    for (const [keys, tab] of [
      ['Control+Enter', 'Verdict'],
      ["Control+'", 'Run'],
    ] as const) {
      await page.keyboard.press('Control+2');
      await expect(workbench.editor.getByRole('textbox', { name: 'Your solution' })).toBeFocused();
      await page.keyboard.press(keys);
      await expect(workbench.editor).toBeHidden();
      await expect(workbench.verdict.getByRole('tab', { name: tab })).toHaveAttribute('aria-selected', 'true');
      await expect(workbench.verdict.getByRole('tabpanel')).toBeFocused();
    }
  });
});
