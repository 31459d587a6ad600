// @slow
import { buildHeader, reloadFirst } from '#contract/site/build.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('a tab from an older build is told to reload, and loses no text', async ({
  signedIn: page,
  account,
  database,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const field = (name: string) => page.getByRole('main').getByRole('textbox', { name, exact: true });
  const reload = () => Promise.all([page.waitForEvent('load'), button('Reload').click()]);
  page.on('dialog', (dialog) => void dialog.accept());
  await page.route(/\/(settings|cohorts)/, (route, request) => {
    const headers = request.headers();
    if (headers['next-action']) headers['next-action'] = '0'.repeat(42);
    return route.continue({ headers });
  });

  await test.step('a form keeps its text, and offers it after the reload', async () => {
    await page.goto('/settings');
    const name = field('New name');
    // The button only works once the page's scripts have loaded.
    await expect(async () => {
      if (!(await name.isVisible())) await button('Change name').click();
      await expect(name).toBeVisible({ timeout: 500 });
    }).toPass();
    await name.fill('$1 Zoë');
    await name.press('Enter');
    await expect(page.getByText(reloadFirst)).toBeVisible();
    await expect(name).toHaveValue('$1 Zoë');
    await takeScreenshots(page, 'older-tab', expectAccessible);
    await reload();
    await expect(page.getByLabel('Kept text').getByRole('textbox')).toHaveValue('$1 Zoë');
    await takeScreenshots(page, 'older-tab-reloaded', expectAccessible);
    expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain('Zoë');
  });

  await test.step('any answer from another build asks for a reload, which refills the form', async () => {
    await page.goto(`/cohorts/${await makeCohort(database, account)}/incidents`);
    await page.getByRole('link', { name: 'Add an incident' }).click();
    const names = ['Title', 'Text of the report', 'Key'];
    for (const name of names) await field(name).fill(`${name} as typed`);
    const headers = { [buildHeader]: 'newer', 'Cache-Control': 'no-store' };
    await page.route('**/api/health', (route) => route.fulfill({ headers }), { times: 1 });
    await page.evaluate(() => fetch('/api/health'));
    await reload();
    for (const name of names.toReversed()) await expect(field(name)).toHaveValue(`${name} as typed`);
  });
});
