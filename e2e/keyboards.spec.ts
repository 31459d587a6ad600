// @slow
import { expect, test } from './harness/test.ts';

test('the workbench works with English, French, Dvorak and phone keyboards', async ({
  workbench,
  database,
  account,
}) => {
  const { page } = workbench;
  const devTools = await page.context().newCDPSession(page);
  const withCtrl = async (key: string, code: string, windowsVirtualKeyCode: number) => {
    for (const type of ['rawKeyDown', 'keyUp'] as const)
      await devTools.send('Input.dispatchKeyEvent', { type, key, code, windowsVirtualKeyCode, modifiers: 2 });
  };

  await test.step('keys reach every pane, and Tab can leave the editor', async () => {
    const input = workbench.editor.getByRole('textbox', { name: 'Your solution' });
    await page.keyboard.press('Control+1');
    await expect(workbench.prompt.getByRole('tabpanel')).toBeFocused();
    await page.keyboard.press('Control+3');
    await expect(workbench.verdict.getByRole('tabpanel')).toBeFocused();
    await page.keyboard.press('Control+2');
    await expect(input).toBeFocused();

    const hint = workbench.editor.locator('.tab-hint');
    await expect(hint).toBeEmpty();
    await page.keyboard.press('Control+Home');
    await page.keyboard.press('Tab');
    await workbench.expectCaret(1, 3);
    await expect(input).toBeFocused();
    await expect(hint).toHaveText('Ctrl M lets Tab leave the editor');
    await page.keyboard.press('Control+M');
    await expect(hint).toHaveText('Ctrl M lets Tab indent again');
    await page.keyboard.press('Tab');
    await expect(input).not.toBeFocused();
    await workbench.expectCaret(1, 3);
    await page.keyboard.press('Shift+Tab');
    await expect(input).toBeFocused();
    await page.keyboard.press('Control+M');
    await expect(hint).toBeEmpty();
  });

  await test.step('a French keyboard reaches the editor', async () => {
    await withCtrl('&', 'Digit1', 49);
    await expect(workbench.prompt.getByRole('tabpanel')).toBeFocused();
    await withCtrl('é', 'Digit2', 50);
    await expect(workbench.editor.getByRole('textbox', { name: 'Your solution' })).toBeFocused();
  });

  await test.step('Dvorak keeps its zoom', async () => {
    // A key that the page takes never bubbles this far.
    await page.evaluate(() =>
      window.addEventListener(
        'keydown',
        (event) => (document.body.dataset.left = event.defaultPrevented ? '' : event.key),
        { once: true },
      ),
    );
    await withCtrl('-', 'Quote', 189);
    await expect(page.locator('body')).toHaveAttribute('data-left', '-');
  });

  await test.step('a phone’s paste keeps its indentation', async () => {
    const pasted = 'function f() {\n  if (f) {\n    f();\n  }\n  f();';
    await page.keyboard.press('Control+A');
    await page.keyboard.insertText(pasted);
    await page.keyboard.press('Enter');
    await page.keyboard.type('1;');
    const saved = async () => {
      const where = { attempt: { accountId: account.id } };
      const draft = await database.draft.findFirst({ where, orderBy: { revision: 'desc' } });
      return draft && Buffer.from(draft.source).toString();
    };
    await expect.poll(saved).toBe(`${pasted}\n  1;`);
  });
});
