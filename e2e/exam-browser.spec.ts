/** What a browser holds from before an exam: its clipboard, its copies of drafts and its other tabs. @slow */
import type { Page } from '@playwright/test';
import { askDueEveryMs, duePath } from '#contract/exam/due.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'logical-clocks';
const midterm = { kata, title: 'Midterm', opens: '2020-01-01T09:00', due: '2099-01-01T09:00', examMinutes: 30 };

test.afterAll(({ database }) => removeCohorts(database));

async function press({ keyboard }: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await keyboard.press(key);
}

test('an exam takes nothing from earlier tabs, copies or the clipboard, and the copies return afterwards', async ({
  workbench: practice,
  context,
  database,
  account,
  other,
}) => {
  await practice.page.route('**/api/drafts/*', (route) => route.abort());
  await practice.typeLine('// Prepared');
  await press(practice.page, 'ArrowUp', 'Control+C');
  await practice.expectSaved('offline');

  const cohortId = await makeCohort(database, other, account);
  await database.assignment.create({ data: { cohortId, ...midterm } });
  const page = await context.newPage();
  const exam = new Workbench(page);
  await page.goto('/exam');
  await page.getByRole('button', { name: 'Start the exam' }).click();
  await exam.untilReady();

  await test.step('the earlier tab closes, and its text cannot be pasted into the code or the search box', async () => {
    await expect(practice.page.getByRole('heading')).toHaveText('This page closed for your exam');
    await press(page, 'Control+2', 'Control+V');
    await expect(exam.editor).toContainText('You can paste only text that you copied in this attempt.');
    await expect(exam.text).not.toContainText('Prepared');
    await press(page, 'Control+F', 'Control+V');
    await expect(exam.editor.getByRole('textbox', { name: 'Find' })).not.toHaveValue(/Prepared/);
    await press(page, 'Escape');
  });

  await test.step('a line that was cut in the exam can be pasted after a reload, and so can the prompt', async () => {
    await exam.typeLine('// Mine');
    await press(page, 'ArrowUp', 'Control+X');
    await expect(exam.text).not.toContainText('Mine');
    await page.reload();
    await exam.untilReady();
    await press(page, 'Control+2', 'Control+V');
    await expect(exam.text).toContainText('// Mine');

    const paragraph = exam.prompt.getByRole('paragraph').first();
    await paragraph.click({ clickCount: 3, position: { x: 4, y: 8 } });
    await press(page, 'Control+C', 'Control+2', 'Control+V');
    await expect(exam.text).toContainText((await paragraph.innerText()).slice(0, 30));
  });

  await test.step('after the exam, the earlier tab offers the text that it never saved', async () => {
    await database.attempt.updateMany({
      where: { examCohortId: cohortId },
      data: { endedAt: new Date(), end: 'handed_in' },
    });
    await practice.page.getByRole('button', { name: 'Reload' }).click();
    const kept = practice.page.getByRole('region', { name: 'Kept in this browser' });
    await kept.getByRole('listitem').filter({ hasText: 'Practice' }).getByRole('button', { name: 'View' }).click();
    await expect(practice.page.getByRole('dialog')).toContainText('// Prepared');
  });
});

test('an examinee gets from their password to the editor in two pages and no new document', async ({
  page,
  database,
  account,
  other,
}) => {
  await database.assignment.create({ data: { cohortId: await makeCohort(database, other, account), ...midterm } });
  await page.goto('/sign-in');
  const rendered: string[] = [];
  page.on('request', (request) => {
    const { pathname } = new URL(request.url());
    if (request.method() === 'GET' && !/^\/api\/|\.|^\w/.test(pathname))
      rendered.push(`${request.resourceType()} ${pathname}`);
  });
  await page.locator('[name=email]').fill(account.email);
  await page.locator('[name=password]').fill(account.password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.getByRole('button', { name: 'Start the exam' }).click();
  const exam = new Workbench(page);
  await exam.untilReady();
  await page.keyboard.type('// Begun');
  await expect(exam.text).toContainText('// Begun');
  expect(rendered).toEqual(['fetch /exam', `fetch /katas/${kata}`]);
});

for (const hasStream of [true, false])
  test(`an editor ${hasStream ? 'with' : 'without'} its stream gives way to an exam that opens @full`, async ({
    workbench,
    database,
    account,
    other,
  }) => {
    const { page } = workbench;
    const cohortId = await makeCohort(database, other, account);
    await workbench.typeLine('// Practice');
    await workbench.expectSaved('saved');
    await page.route(hasStream ? `**${duePath}` : '**/api/attempts/*/events', (route) => route.abort());
    await page.reload();
    await workbench.untilReady();
    await database.assignment.create({ data: { cohortId, ...midterm } });
    await expect(page.getByRole('button', { name: 'Start the exam' })).toBeVisible({ timeout: 3 * askDueEveryMs });
  });
