import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { firstLines } from './harness/data/attempts.ts';
import { expect, test } from './harness/test.ts';

test('work written offline in two languages is kept, saved once online, and found again', async ({
  workbench,
  context,
  account,
  database,
}) => {
  const { page } = workbench;
  const own = { attempt: { accountId: account.id } };

  await test.step('the page says that it is offline, and still gives a hint', async () => {
    await context.setOffline(true);
    await workbench.typeLine('// in TypeScript');
    await workbench.expectSaved('offline');
    await expect(page.locator('.offline-bar')).toHaveText('Offline. Your work is kept in this browser.');
    await takeScreenshots(page, 'attempt-offline', expectAccessible);
    await workbench.prompt.getByRole('button', { name: 'Show a hint' }).click();
    await expect(workbench.prompt.getByRole('heading', { name: /^Hint 1 of/ })).toBeVisible();
    expect(await database.hintUse.count({ where: own })).toBe(0);
    await workbench.choose('javascript');
    await workbench.typeLine('// in JavaScript');
  });

  await test.step('the server gets both texts and the hint, and a reload shows the later text', async () => {
    await context.setOffline(false);
    await workbench.expectSaved('saved');
    expect(await firstLines(database, own)).toEqual(['// in TypeScript', '// in JavaScript']);
    await expect.poll(() => database.hintUse.count({ where: own })).toBe(1);
    await page.reload();
    await workbench.untilReady();
    await expect(workbench.text).toContainText('// in JavaScript');
  });

  await test.step('unsaved text survives a visit to the kata’s page', async () => {
    await page.route('**/api/drafts/**', (route) => route.abort());
    await workbench.typeLine('// unsaved');
    await workbench.toAbout();
    await workbench.begin('practice');
    await expect(workbench.text).toContainText('// unsaved');
    await expect(workbench.editor.getByRole('textbox', { name: 'Your solution' })).toBeFocused();
    await page.unrouteAll();
  });

  await test.step('a clock starts with neither text, and the next practice attempt opens with both', async () => {
    await workbench.toAbout();
    await workbench.begin('timed');
    for (const language of ['typescript', 'javascript'] as const) {
      await workbench.choose(language);
      await expect(workbench.text).not.toContainText(/in (Type|Java)Script/);
    }
    await workbench.end();
    await workbench.begin('practice');
    await expect(workbench.text).toContainText('// in JavaScript');
    await workbench.choose('typescript');
    await expect(workbench.text).toContainText('// in TypeScript');
    await expect(page.getByText('Restored unsaved changes from this browser')).toHaveCount(0);
  });
});
