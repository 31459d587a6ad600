import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { correct, inLocalEvent } from './harness/data/sources.ts';
import { expect, test } from './harness/test.ts';

test('Run shows fifty events and their concurrent pairs, repeatedly, and submits nothing', async ({
  workbench,
  account,
  database,
}) => {
  const { page } = workbench;
  await workbench.paste(correct);
  await page.keyboard.press(`Control+'`);
  const report = await workbench.expectRun('ran');
  await expect(report.getByRole('heading', { level: 2 })).toHaveText('The clocks rose from each cause to its effect');
  await expect(report.getByRole('heading', { level: 2 })).toBeInViewport({ ratio: 1 });
  await expect(report.locator('figure [data-event]')).toHaveCount(50);
  await report.getByText(/^\d+ concurrent pairs returned by your code$/).click();
  expect(await report.getByRole('option').count()).toBeGreaterThan(50);
  await report.getByRole('option').first().hover();
  await expect(report.getByRole('status')).toContainText('Neither happened before the other.');
  await takeScreenshots(page, 'workbench-run', expectAccessible);

  await test.step('the run opens in the viewer', async () => {
    await report.getByRole('button', { name: 'Step through' }).click();
    await expect(page.locator('#claim')).toContainText('The clocks rose');
    await page.keyboard.press('End');
    await expect(page.getByRole('heading', { name: 'After event 50, at tick 49' })).toBeVisible();
    await page.keyboard.press('Escape');
  });

  await page.getByRole('banner').getByRole('button', { name: 'Run' }).click();
  await workbench.expectRun('ran');
  expect(await database.submission.count({ where: { accountId: account.id } })).toBe(0);
  await workbench.verdict.getByRole('tab', { name: /Submissions/ }).click();
  await expect(workbench.verdict).toContainText('No submissions yet.');

  await test.step('a run’s output is plain text, without colours, direction marks or markup', async () => {
    const dialogs: string[] = [];
    page.on('dialog', (dialog) => {
      dialogs.push(dialog.message());
      void dialog.dismiss();
    });
    const hostile = String.raw`console.log('\u001b[31mred\u001b[0m \u001b]0;title\u0007 \u202Eturned\u202C ze\u200Bro <img src=x onerror=alert(1)>');`;
    await workbench.paste(inLocalEvent(hostile).source);
    await page.keyboard.press(`Control+'`);
    const report = await workbench.expectRun('ran');
    const output = report.getByRole('region', { name: 'Console' });
    await expect(output).toContainText('<img src=x onerror=alert(1)>');
    await expect(output).toContainText('red');
    expect(await output.textContent()).not.toMatch(/[^\P{Cc}\n]|\p{Bidi_Control}|\u200b/u);
    await expect(output.locator('img')).toHaveCount(0);
    expect(dialogs).toEqual([]);
  });
});

// The judge's tests cut such output, and the test above shows output on the page.
test('a solution that prints megabytes passes, and its run shows how the output begins and ends @full', async ({
  workbench,
}) => {
  const { source } = inLocalEvent(`console.log('flood '.repeat(1e5), 'over');`);
  await workbench.paste(source);
  await workbench.page.keyboard.press(`Control+'`);
  const report = await workbench.expectRun('ran');
  await expect(report.getByRole('region', { name: 'Console' })).toHaveText(/^flood .*\[\d+ KiB omitted\].* over$/s);
  await workbench.judge(source, 'passed');
});
