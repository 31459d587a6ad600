// @slow
import { someAttempt } from '#prisma/testing/attempt.ts';
import { signIn } from './harness/data/account.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test('without JavaScript, pages can be read and say what needs it', async ({
  browser,
  installation,
  database,
  account,
}) => {
  const context = await browser.newContext({ baseURL: installation.url, javaScriptEnabled: false });
  const page = await context.newPage();

  await test.step('sign-in says that it needs JavaScript, and offers no dead form', async () => {
    await page.goto('/sign-in');
    await expect(page.locator('main noscript p')).toBeVisible();
    expect(await page.locator('main noscript p').innerText()).toContain('You need JavaScript to sign in.');
    await expect(page.getByLabel('Email')).toBeHidden();
  });

  await signIn(context, installation, account);
  await someAttempt(database, account.id);

  await test.step('home, standing and history show their content', async () => {
    const pages = { '/': 'Raft leader election', '/standing': 'Fluent', '/attempts': 'attempt 1' };
    for (const [path, words] of Object.entries(pages)) {
      await page.goto(path);
      await expect(page.locator('.no-scripts-bar')).toBeVisible();
      await expect(page.getByRole('main')).toContainText(words);
    }
  });

  await test.step('the workbench does not claim that anything is starting', async () => {
    await page.goto('/katas/logical-clocks');
    await expect(page.locator('[data-editor]')).toBeVisible();
    expect(await page.locator('body').innerText()).not.toMatch(/TypeScript starting|is loading/);
  });

  await test.step('the menu opens on a phone', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/');
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Progress' }).click();
    await expect(page).toHaveURL('/standing');
  });

  await test.step('a kata’s page lists its example’s steps, continues practice and starts a clock', async () => {
    const workbench = new Workbench(page);
    await page.goto('/katas/logical-clocks?about');
    await expect(page.getByRole('figure').getByRole('listitem').first()).toBeVisible();
    await expect(page.getByRole('figure').getByRole('button')).toHaveCount(0);
    await workbench.ask('practice');
    await workbench.toAbout();
    await workbench.ask('timed');
    await expect(page.getByRole('timer')).toBeVisible();
    expect(await database.attempt.count({ where: { accountId: account.id } })).toBe(2);
  });
  await context.close();
});

test('an older browser is told so by the page itself', async ({ request, account: _first }) => {
  const barIn = async (version: number) => {
    const answer = await request.get('/sign-in', { headers: { 'User-Agent': `Firefox/${version}.0` } });
    return /<p id="older-browser".*?>/.exec(await answer.text())![0];
  };
  expect(await barIn(115)).not.toContain('hidden');
  expect(await barIn(140)).toContain('hidden');
});
