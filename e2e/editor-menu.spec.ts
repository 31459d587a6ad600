// @slow
import type { PrismaClient } from '#prisma/generated/client.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { expect, test } from './harness/test.ts';

async function savedSource(database: PrismaClient, accountId: string): Promise<string | null> {
  const draft = await database.draft.findFirst({ where: { attempt: { accountId } }, orderBy: { savedAt: 'desc' } });
  return draft && Buffer.from(draft.source).toString();
}

test('a learner formats, wraps and enlarges their code by keyboard, and the settings survive a reload', async ({
  workbench,
}) => {
  const { page, editor, text } = workbench;
  const lines = text.locator('.view-line');
  await page.keyboard.press('Control+2');
  await page.keyboard.press('Shift+Alt+F');
  await expect(editor).toContainText('Your code is already formatted.');
  await workbench.paste('let a\nlet b = ;');
  await page.keyboard.press('Shift+Alt+F');
  await expect(editor).toContainText('Can’t format: fix the syntax error on line 2 first.');

  const long = `// ${'word '.repeat(20)}end`;
  await workbench.paste(`if(a){b("c")}\n${long}`);
  const menu = editor.getByRole('button', { name: 'Editor menu' });
  await menu.press('Enter');
  await takeScreenshots(page, 'editor-menu', expectAccessible);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(text).toContainText("if (a) {  b('c');}");
  await expect(editor).toContainText('Formatted.');
  await page.keyboard.press('Control+Z');
  await expect(text).toHaveText(`if(a){b("c")}${long}`);

  await page.keyboard.press('Alt+z');
  await expect(lines).toHaveCount(3);
  await menu.press('Enter');
  await expect(editor.getByRole('checkbox', { name: 'Word wrap' })).toBeChecked();
  await editor.getByRole('button', { name: 'Larger font' }).press('Enter');
  await page.keyboard.press('Enter');
  await workbench.expectSaved('saved');
  await page.reload();
  await expect(text).toHaveCSS('font-size', '16px');
  await expect(lines).toHaveCount(3);

  const colours = { light: ['rgb(0, 0, 0)', 'rgb(255, 255, 255)'], dark: ['rgb(255, 255, 255)', 'rgb(0, 0, 0)'] };
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ forcedColors: 'active', colorScheme });
    await expect(text.getByText('a', { exact: true })).toHaveCSS('color', colours[colorScheme][0]!);
    await expect(editor.locator('.monaco-editor-background')).toHaveCSS('background-color', colours[colorScheme][1]!);
  }
});

test('Vim keys edit and save, but neither take shortcuts nor carry text into an attempt from memory', async ({
  workbench,
  database,
  account,
}) => {
  const { page, editor, text } = workbench;
  const { keyboard } = page;
  const status = editor.locator('.vim-status');
  const commandLine = editor.getByRole('textbox', { name: 'Vim command' });
  const command = (line: string) => keyboard.type(`:${line}\n`);
  await workbench.paste('// smuggled\n * odd');
  await editor.getByRole('button', { name: 'Editor menu' }).click();
  await editor.getByRole('checkbox', { name: 'Vim keys' }).check();
  await expect(status).toHaveText('Normal');
  await keyboard.press('Control+2');
  await keyboard.type('gg"ayyyypj>>$xxuA ox');
  await expect(status).toHaveText('Insert');
  await keyboard.press('Backspace');
  await keyboard.type('k');
  await keyboard.press('Escape');
  await expect(status).toHaveText('Normal');
  await keyboard.type('k.');
  await command('w');
  await expect.poll(() => savedSource(database, account.id)).toBe('// smuggled\n// smuggled ok\n   * od ok');
  await command('%s/\\<OK\\|\\(od\\)/(\\1)/g');
  await keyboard.press('Tab');
  await keyboard.type('ggwcwone by one');
  await keyboard.press('Escape');
  await keyboard.type('uggwRa b');
  await keyboard.press('Escape');
  await keyboard.type('lr\nj0vlr-');
  await command('w');
  await expect.poll(() => savedSource(database, account.id)).toBe('// a b\ngled\n-- smuggled ok\n   * (od) ok');
  await command('g/odd/d');
  await expect(status).toContainText(':global isn’t supported');
  await command('map Q ismuggled');
  await command('map :z ismuggled');
  await expect(status).toContainText('Only keys can be mapped');

  await keyboard.press('Control+M');
  await keyboard.press('Tab');
  await expect(editor.getByRole('textbox', { name: 'Your solution' })).not.toBeFocused();
  await keyboard.press('Control+2');
  await keyboard.type(':');
  await takeScreenshots(page, 'editor-vim');
  await keyboard.press('Control+1');
  await expect(workbench.prompt.getByRole('tabpanel')).toBeFocused();
  await expect(commandLine).toBeHidden();

  // Without a reload, so that vim's script is the same.
  await workbench.toAbout();
  await workbench.begin('from-memory');
  await expect(workbench.prompt).toContainText('hidden until this attempt ends');
  await expect(status).toHaveText('Normal');
  await keyboard.press('Control+2');
  await keyboard.type('p"ap"+p"*p".p.Q:');
  await keyboard.press('Control+V');
  await expect(editor).toContainText('You can paste only text that you copied');
  await expect(commandLine).toHaveValue('');
  await keyboard.type('z\nI  ');
  await keyboard.press('Shift+Alt+F');
  await expect(editor).toContainText('Formatted.');
  await expect(text).not.toContainText('smuggled');
  await keyboard.press('Escape');
  await keyboard.type('ggyyp');
  await expect(text.locator('.view-line', { hasText: 'import' })).toHaveCount(2);
});
