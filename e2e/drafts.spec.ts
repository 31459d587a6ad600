// @slow
import type { Page } from '@playwright/test';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { holdLanguageService } from './harness/browser/language-service.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { firstLines } from './harness/data/attempts.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

// The next test kills the whole browser, and back-button.spec.ts finds a draft from another one.
test('a draft survives a crash, on the server or else in the browser @full', async ({
  signedIn,
  context,
  anotherBrowser,
  installation,
  account,
}) => {
  const workbench = new Workbench(signedIn);
  await workbench.open();
  await workbench.typeLine('// reached the server');
  await workbench.expectSaved('saved');
  const elsewhere = await anotherBrowser();
  await signIn(elsewhere, installation, account);
  const other = new Workbench(await elsewhere.newPage());
  await other.open();
  await expect(other.text).toContainText('// reached the server');
  await elsewhere.close();

  await signedIn.route('**/api/drafts/**', (route) => route.abort());
  await workbench.typeLine('// never left this browser');
  await workbench.expectSaved('offline');
  const devtools = await context.newCDPSession(signedIn);
  const crashed = signedIn.waitForEvent('crash');
  void devtools.send('Page.crash').catch(() => undefined);
  await crashed;

  const again = new Workbench(await context.newPage());
  await again.open();
  await expect(again.text).toContainText('// never left this browser');
  await expect(again.text).toContainText('// reached the server');
  await expect(again.editor).toContainText('Restored unsaved changes from this browser');
  await again.expectSaved('saved');
});

/** Reads IndexedDB, which reliably survives a killed browser. localStorage may reach the disk only once a minute. */
const onDisk = (page: Page): Promise<string> =>
  page.evaluate(
    () =>
      new Promise<string>((resolve) => {
        const request = indexedDB.open('quorum-dojo');
        request.onsuccess = () => {
          const all = request.result.transaction('copies').objectStore('copies').getAll();
          all.onsuccess = () => resolve(String(all.result));
        };
      }),
  );

test('unsaved work survives when the browser is killed', async ({
  playwright,
  launchOptions,
  installation,
  account,
  database,
}, testInfo) => {
  await someAttempt(database, account.id);
  const profile = testInfo.outputPath('profile');
  const launch = async () => {
    const options = { ...launchOptions, baseURL: installation.url };
    const context = await playwright.chromium.launchPersistentContext(profile, options);
    await holdLanguageService(context);
    await signIn(context, installation, account);
    return { context, workbench: new Workbench(context.pages()[0]!) };
  };
  const { context, workbench } = await launch();
  await workbench.open();
  await workbench.page.route('**/api/drafts/**', (route) => route.abort());
  for (const line of ['// never left', '// this browser']) {
    await workbench.typeLine(line);
    await workbench.expectSaved('offline');
  }
  await expect.poll(() => onDisk(workbench.page)).toContain('// this browser\\n// never left');
  const closed = new Promise((resolve) => context.once('close', resolve));
  const devtools = await context.newCDPSession(workbench.page);
  void devtools.send('Browser.crash').catch(() => undefined);
  await closed;

  const again = await launch();
  await again.workbench.open();
  await expect(again.workbench.text).toContainText('// this browser');
  await expect(again.workbench.text).toContainText('// never left');
  await expect(again.workbench.editor).toContainText('Restored unsaved changes from this browser');
  await again.workbench.expectSaved('saved');
  await again.context.close();
});

test('a signed-out page explains why it cannot save, and resumes after sign-in', async ({
  workbench,
  context,
  installation,
  account,
}) => {
  const { page } = workbench;
  await context.clearCookies();
  await workbench.typeLine('// after the session had ended');
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('.offline-bar')).toHaveText(
    'Not saved. You’re signed out. Sign in from another tab, then continue here. Your work is kept in this browser.',
  );
  await takeScreenshots(page, 'attempt-signed-out', expectAccessible);
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: 'Sign in from another tab' }).click();
  const tab = await opened;
  await expect(tab.getByRole('heading', { name: 'Sign in' })).toBeVisible();
  await tab.close();
  await signIn(context, installation, account);
  await workbench.expectSaved('saved');
  await expect(page.locator('.offline-bar')).toHaveCount(0);
});

test('a learner over the daily quota is told, keeps their work, and saves it the next day', async ({
  workbench,
  database,
  account,
}) => {
  const { page } = workbench;
  const use = { accountId: account.id, dayFrom: new Date(), bytes: 256 * 1024 * 1024 };
  await database.quotaUse.upsert({ where: { accountId: account.id }, create: use, update: use });
  await workbench.typeLine('// the newest of this minute');
  await workbench.expectSaved('saved');
  await workbench.typeLine('// more than there is room for');
  await expect(page.locator('.offline-bar')).toHaveText(
    'Not saved. You’ve exceeded your account’s limit of 256 MiB of saved work per day. For the next 24 hours, your changes will be saved once a minute. Your work is kept in this browser.',
  );
  await takeScreenshots(page, 'attempt-over-quota', expectAccessible);
  await database.quotaUse.delete({ where: { accountId: account.id } });
  await workbench.expectSaved('saved');
  expect(await firstLines(database, { attempt: { accountId: account.id } })).toContain(
    '// more than there is room for',
  );
});

test('oversized code gets a warning that fits a phone, and traps nobody in the attempt', async ({ signedIn: page }) => {
  const workbench = new Workbench(page);
  await workbench.open('/katas/logical-clocks', 'timed');
  // Too large to submit, but not to save.
  await workbench.paste(`// ${'x'.repeat(60)}\n`.repeat(1_600));
  await expect(page.locator('.types-line')).toContainText('Your code is 100.0 KiB, over the 64 KiB submission limit.');
  await workbench.expectSaved('saved');
  await workbench.paste(`// ${'x'.repeat(60)}\n`.repeat(4_400));
  await workbench.expectSaved('too-large');
  const cut = () =>
    page
      .locator('header [data-saved], header [data-saved] *, header .timer > b, .types-line .truncate')
      .evaluateAll((all) =>
        all
          .filter((one) => !one.matches('.sr-only, svg, svg *'))
          .filter((one) => {
            const { left, right, width } = one.getBoundingClientRect();
            const around = one.parentElement!.getBoundingClientRect();
            return width > 0 && (right > innerWidth || left < around.left - 1 || one.scrollWidth > Math.ceil(width));
          })
          .map((one) => one.textContent),
      );
  for (const size of [
    { width: 390, height: 844 },
    { width: 1440, height: 900 },
  ]) {
    await page.setViewportSize(size);
    await expect(page.locator('.offline-bar')).toHaveText(
      'Too large. Your work is over the 256 KiB limit. It’s kept only in this browser until you shorten it. The clock is still running.',
    );
    await expect(page.locator('.offline-bar')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.types-line')).toContainText(
      'Your code is 275.0 KiB, over the 64 KiB submission limit.',
    );
    expect(await cut(), `${size.width} px wide`).toEqual([]);
  }
  await takeScreenshots(page, 'attempt-too-large', expectAccessible);

  await page.getByRole('banner').getByRole('button', { name: 'End' }).click();
  await page.getByRole('button', { name: 'Submit and end' }).click();
  await page.getByRole('button', { name: 'End with the saved version' }).click();
  await expect(workbench.start.getByRole('region', { name: 'Kept in this browser' })).toBeVisible();
});
