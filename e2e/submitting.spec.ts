// @slow
import { correct } from './harness/data/sources.ts';
import { expect, test } from './harness/test.ts';

test('a verdict fetches only the list of submissions, and an end waits for a submission on its way', async ({
  workbench,
  database,
  account,
}) => {
  const { page } = workbench;
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await workbench.judge('// No exports.', 'rejected');
  await expect(workbench.verdict.getByRole('tab', { name: 'Submissions' })).toContainText('1');
  expect(asked.filter((url) => /_rsc=|\/api\/health/.test(url))).toEqual([]);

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
  await expect(workbench.start).toContainText('2 submissions judged. Passed in practice mode.', { timeout: 60_000 });
  const where = { accountId: account.id };
  expect([await database.attempt.count({ where }), await database.submission.count({ where })]).toEqual([1, 2]);
});
