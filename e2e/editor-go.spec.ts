// @slow
import type { Locator, Page } from '@playwright/test';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const route = '**/api/inspections';
const offeredIn = (page: Page) => page.locator('.suggest-widget.visible').getByRole('option');

/** As it is drawn, with four spaces for a tab. */
const lineWith = async (text: Locator, word: string) =>
  (await text.locator('.view-line', { hasText: word }).innerText()).replaceAll(/\s/g, ' ');

/** Presses only the last key, because the editor redraws and completes for each. */
async function enter({ keyboard }: Page, text: string): Promise<void> {
  await keyboard.insertText(text.slice(0, -1));
  await keyboard.type(text.slice(-1));
}

const handler = (body: string) => `package solution

import "dojo/payments"

const Schema = ""

var FailureModes = []payments.FailureMode{}

func HandlePayment(env payments.Env, req payments.Request) payments.Response {
${body}
}
`;

test('the editor marks, counts, formats and completes Go, and says when it cannot @go', async ({
  signedIn: page,
  context,
  account,
  database,
}) => {
  test.slow();
  const workbench = new Workbench(page);
  const { editor, text } = workbench;
  const { keyboard } = page;
  const foot = editor.locator('[data-types]');
  const marks = editor.locator('.squiggly-error');
  const offered = offeredIn(page);
  await someAttempt(database, account.id, { kata: 'idempotent-payments' });
  await workbench.open('/katas/idempotent-payments?language=go');
  await workbench.untilTyped('Go ready, 0 problems');
  await takeScreenshots(page, 'editor-go-starter');

  await workbench.paste(
    handler('if req.Body.Amont<0 {return payments.Response{Status:400}}\nreturn payments.Response{}'),
  );
  await workbench.untilTyped('Go ready, 1 problem');
  await expect(marks).toHaveCount(1);
  // gofmt spreads the condition over three lines.
  await expect(editor).toContainText('6 of 29 lines');

  await test.step('formatting keeps what was typed while it waited', async () => {
    const held = Promise.withResolvers<void>();
    await page.route(route, (request) => held.promise.then(() => request.continue()), { times: 1 });
    await keyboard.insertText('// before');
    await keyboard.press('Shift+Alt+F');
    await expect(editor).toContainText('Formatting…');
    await keyboard.insertText(' and after');
    held.resolve();
    await expect(editor).toContainText('Not formatted, because you typed');
    await expect(text).toContainText('Status:400');
    await keyboard.press('Shift+Alt+F');
    await expect(text).toContainText('Status: 400');
    await expect(text).toContainText('// before and after');
  });

  await test.step('the offline editor claims nothing, and still completes', async () => {
    await context.setOffline(true);
    await keyboard.press('Control+End');
    for (const [word, next, rest] of [
      ['func', 'claim', '(env payments.Env) {'],
      ['switch', '1', ' {'],
      ['case', '1', ':'],
    ] as const) {
      const before = await text.getByText(word, { exact: true }).count();
      await enter(page, `${word} ${next}`);
      // Monaco indents and closes brackets only on lines that it has coloured, which parts the two words.
      await expect(text.getByText(word, { exact: true })).toHaveCount(before + 1);
      await enter(page, rest);
      await keyboard.press('Enter');
    }
    await expect.poll(() => lineWith(text, 'case')).toBe('    case 1:');
    await expect(editor).toContainText(/Ln \d+, Col 3/);
    await expect(foot).toHaveText('Go not checked: offline');
    await expect(marks).toHaveCount(0);
    await expect(editor).toContainText('– of 29 lines');
    await keyboard.press('Shift+Alt+F');
    await expect(editor).toContainText('Can’t format: the formatter runs on the server.');
    await takeScreenshots(page, 'editor-go-offline');
    await enter(page, 'time.Sle');
    await offered.filter({ hasText: 'Sleep' }).click();
    await expect(text).toContainText('import "time"');
    await keyboard.type('(1)\n');
    await context.setOffline(false);
    await workbench.untilTyped('Go ready, 1 problem');
  });

  await test.step('Enter breaks the line after a name that is typed out', async () => {
    await enter(page, '_ = env.Processor');
    await expect(offered).toHaveText([/Processor/]);
    await keyboard.press('Enter');
    await workbench.expectCaret(23, 3);
  });

  await enter(page, 'env.Store.');
  await expect(offered.filter({ hasText: 'CompareAndSwap' })).toBeVisible();
  await expect(foot).toHaveText(/^Go ready/);
  await takeScreenshots(page, 'editor-go');
  await enter(page, 'Delete(');
  await expect(page.locator('.parameter-hints-widget.visible')).toContainText('key string');
  await keyboard.press('Escape');
  await text.getByText('Delete', { exact: true }).hover();
  await expect(page.locator('.monaco-hover:not(.hidden)').first()).toContainText('Delete removes key, if it exists.');
  await keyboard.press('Escape');
  await workbench.prompt.getByRole('tab', { name: 'Contract' }).click();
  await expect(workbench.prompt.locator('.contract .hljs-keyword').first()).toHaveText('package');
  await takeScreenshots(page, 'editor-go-contract');
  await expectAccessible(page, false);
});

test('from memory, marks and completions know Go’s contract @go @full', async ({ signedIn: page }) => {
  const workbench = new Workbench(page);
  await workbench.open('/katas/idempotent-payments?language=go', 'from-memory');
  await workbench.type(handler('\treturn payments.Response{status: 1}'));
  await workbench.untilTyped('Go ready, 1 problem');
  await page.keyboard.insertText('var _ = payments.');
  await page.keyboard.press('Control+Space');
  await expect(offeredIn(page).filter({ hasText: 'KeyTTL' }).first()).toBeVisible();
});
