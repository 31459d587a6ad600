// @slow
import { correct } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test('a verdict fetches only the list of submissions, and an end waits for a submission on its way', async ({
  signedIn: page,
  context,
  database,
  account,
}) => {
  const workbench = new Workbench(page);
  await workbench.open('/katas/logical-clocks', 'timed');
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await workbench.judge('// No exports.', 'rejected');
  await expect(workbench.verdict.getByRole('tab', { name: 'Submissions' })).toContainText('1');
  expect(asked.filter((url) => /_rsc=|\/api\/health/.test(url))).toEqual([]);

  await test.step('submitting offline says so, loses nothing, and works once the connection is back', async () => {
    await workbench.paste('export class {');
    await context.setOffline(true);
    await workbench.submit();
    const alert = workbench.verdict.getByRole('alert');
    await expect(alert).toContainText('Couldn’t reach the server. Your code is kept in this browser');
    await expect(workbench.text).toHaveText('export class {');
    await context.setOffline(false);
    await expect(alert).toContainText('You’re back online.');
    await alert.getByRole('button', { name: 'Try again' }).click();
    await expect(await workbench.expectVerdict('rejected')).toContainText('On line 1, column');
    await expect(alert).toHaveCount(0);
  });

  const held = Promise.withResolvers<void>();
  await page.route('**/api/submissions', (route) => held.promise.then(() => route.continue()));
  await workbench.paste(correct);
  await workbench.submit();
  await workbench.expectSaved('saved');
  const ended = workbench.end();
  await expect(page.getByRole('dialog').locator('[aria-disabled=true]').first()).toBeVisible();
  await page.evaluate(() => fetch('/api/health').then(({ ok }) => ok));
  held.resolve();
  await ended;
  await expect(workbench.start).toContainText('3 submissions judged. Passed in', { timeout: 60_000 });
  const where = { accountId: account.id };
  expect([await database.attempt.count({ where }), await database.submission.count({ where })]).toEqual([1, 3]);
});
