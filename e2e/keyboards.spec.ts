// @slow
import { expect, test } from './harness/test.ts';

test('a French keyboard reaches the editor, Dvorak keeps its zoom, and a phone’s paste keeps its indentation', async ({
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
  await withCtrl('&', 'Digit1', 49);
  await expect(workbench.prompt.getByRole('tabpanel')).toBeFocused();
  await withCtrl('é', 'Digit2', 50);
  await expect(workbench.editor.getByRole('textbox', { name: 'Your solution' })).toBeFocused();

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
