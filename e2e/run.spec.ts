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
  await expect(report.getByRole('heading', { level: 2 })).toHaveText('Ran');
  await expect(report).toContainText('50 events on 3 processes');
  await expect(report.getByRole('table', { name: 'Events of your run' }).locator('tbody tr')).toHaveCount(50);
  await report.getByText(/^\d+ concurrent pairs returned by your code$/).click();
  expect(await report.getByRole('option').count()).toBeGreaterThan(50);
  const catchesTheWheel = (element: Element) =>
    getComputedStyle(element).overflowY === 'auto' && element.scrollHeight > element.clientHeight + 1;
  expect(await report.getByRole('region', { name: 'Events, as a table' }).evaluate(catchesTheWheel)).toBe(false);
  expect(await report.getByRole('listbox').evaluate(catchesTheWheel)).toBe(false);
  await takeScreenshots(page, 'workbench-run', expectAccessible);

  await test.step('it shows each event’s causes and effects, and why two events are concurrent', async () => {
    const told = report.getByRole('status');
    const row = (tick: number) => report.getByRole('row').nth(tick + 1);

    await row(20).click();
    const numbers = (await told.textContent())!.match(/(\d+) before it(\d+) after it(\d+) concurrent/)!.slice(1);
    expect(numbers.map(Number).reduce((sum, number) => sum + number)).toBe(49);
    await expect(report.getByRole('cell', { name: 'before', exact: true })).toHaveCount(Number(numbers[0]));
    await expect(report.getByRole('cell', { name: 'concurrent', exact: true })).toHaveCount(Number(numbers[2]));

    await report.getByRole('row', { name: 'concurrent' }).first().click();
    await expect(told).toContainText('Neither happened before the other.');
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
