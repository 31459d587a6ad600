// @slow
import { isFull } from '#contract/testing/depth.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'idempotent-payments';
const withChecker = test.extend({ languageService: true });

test('a switch to Python waits for a connection, and then for its script', async ({ workbench, context }) => {
  const { page, editor, text } = workbench;
  const script = '**/static/editor/python-*';
  const failure = editor.getByRole('status').filter({ hasText: 'Couldn’t load Python.' });
  await context.route(script, (route) => route.abort('internetdisconnected'));
  await context.setOffline(true);
  await workbench.choose('python');
  await expect(failure).toBeVisible();
  await expect(page.getByRole('button', { name: /^Submit/ })).toBeDisabled();
  await takeScreenshots(page, 'editor-python-offline');
  await workbench.choose('typescript');
  await workbench.typeLine('// offline');
  await workbench.choose('python');
  await context.setOffline(false);
  await expect(workbench.prompt).toContainText('local_event');
  await expect(failure).toBeVisible();
  await context.unroute(script);
  await page.evaluate(() => window.dispatchEvent(new Event('online')));
  await expect(text).toContainText('from logical_clocks import');
  await workbench.choose('typescript');
  await expect(text).toContainText('// offline');
});

// One test, because basedpyright takes seconds of CPU time to start.
withChecker(
  'the editor checks, completes and formats Python, and finds syntax errors without its checker',
  async ({ signedIn: page, context, account, database }) => {
    test.slow();
    const workbench = new Workbench(page);
    const { editor, text } = workbench;
    const { keyboard } = page;
    const checker = '**/static/editor/pyright.worker-*';
    await context.route(checker, (route) => route.abort('internetdisconnected'));
    await someAttempt(database, account.id, { kata });
    await workbench.open(`/katas/${kata}?language=python`);
    await workbench.paste('def handle_payment(:\n');
    await expect(editor.locator('[data-types]')).toHaveText(/^Python syntax only, [1-9]/);
    await expect(editor.locator('.squiggly-error').first()).toBeVisible();

    await context.unroute(checker);
    await page.evaluate(() => window.dispatchEvent(new Event('online')));
    await editor.locator('[data-types=ready]').waitFor();
    const pasted = [
      '\uFEFFimport time',
      'from idempotent_payments import Environment',
      'async def handle_payment(request,environment:Environment):',
      "\tenvironment.store.get('key'); return environment.clock",
      '',
    ];
    await workbench.paste(pasted.join('\r\n'));
    // The judge refuses `time`, nothing awaits `get`, and `clock` does not exist.
    await workbench.untilTyped('Python ready, 3 problems');
    await expect(editor).toContainText('schema and failure_modes are not defined yet');
    await expect(editor).toContainText('3 of 29 lines');
    await keyboard.press('Shift+Alt+F');
    await expect(text).toContainText('environment.store.get("key")');

    await keyboard.press('Control+End');
    await keyboard.insertText('async def claim(environment: Environment):');
    // Monaco indents only after a line that it has coloured, which gives the name an element of its own.
    await expect(text.getByText('claim', { exact: true })).toBeVisible();
    await keyboard.press('Enter');
    await expect(editor).toContainText(/Ln \d+, Col 5/);
    await keyboard.insertText('return await environment.store');
    await keyboard.type('.');
    const offered = page.locator('.suggest-widget.visible').getByRole('option');
    // The first completion parses the whole standard library.
    await offered.filter({ hasText: 'insert' }).first().waitFor();
    await takeScreenshots(page, 'editor-python');
    await keyboard.insertText('get');
    await keyboard.type('(');
    await expect(page.locator('.parameter-hints-widget.visible')).toContainText('key: str');
    await keyboard.type('Req');
    await offered
      .filter({ hasText: /^Request/ })
      .first()
      .click();
    await expect(text).toContainText('from idempotent_payments import Environment, Request');
    await keyboard.press('Escape');
    await text.getByText('Request', { exact: true }).first().hover();
    await expect(page.locator('.monaco-hover:not(.hidden)').first()).toContainText('(class) Request');
    for (const key of ['Escape', 'Control+/']) await keyboard.press(key);
    await expect(text).toContainText('# return await');
    await keyboard.press('Control+/');
    await expectAccessible(page, false);

    // This starts two more checkers, and the test above switches languages too.
    if (!isFull) return;
    await workbench.choose('typescript');
    await expect(editor.locator('[data-types]')).toHaveText(/^TypeScript/);
    await expect(text).toContainText('handlePayment');
    await workbench.choose('python');
    await workbench.untilTyped(/^Python ready/);
    await expect(editor).toContainText('3 of 29 lines');
  },
);
