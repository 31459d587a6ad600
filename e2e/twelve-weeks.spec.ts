// @slow
import type { Page } from '@playwright/test';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { cohortName, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

test.use({ operator: true });
test.afterEach(({ database }) => removeCohorts(database));

/** The browser itself notes each control that is clicked or filled in, once. */
async function countControls(page: Page): Promise<() => number> {
  let count = 0;
  await page.exposeFunction('noteControl', () => count++);
  await page.addInitScript(() => {
    const used = new Set<EventTarget | null>();
    for (const kind of ['click', 'input'])
      addEventListener(
        kind,
        ({ target }) => {
          if (!used.has(target)) (window as unknown as { noteControl(): void }).noteControl();
          used.add(target);
        },
        true,
      );
  });
  return () => count;
}

async function expectTerm(page: Page): Promise<void> {
  await expect(page.getByRole('heading', { name: '14 assignments, 300 points' })).toBeVisible();
  const rows = page.getByRole('list', { name: 'Assignments' }).getByRole('listitem');
  await expect(rows.nth(0)).toContainText(/Lamport and vector clocks.*7 Sep/);
  await expect(rows.nth(6)).toContainText(/Midterm.*13 Oct/);
  await expect(rows.nth(13)).toContainText(/Final.*1 Dec/);
  await expect(page.getByRole('button', { name: 'Use the twelve-week course' })).toHaveCount(0);
}

test('an instructor takes an empty cohort to twelve weeks and two exams in 4 clicks and fields', async ({
  signedIn: page,
  account,
  database,
}) => {
  const controls = await countControls(page);
  await page.goto(`/cohorts/${await makeCohort(database, account)}`);
  await page.getByRole('link', { name: 'Edit course' }).click();
  await expect(page.getByRole('heading', { name: '4 assignments, 4 points' })).toBeVisible();
  await takeScreenshots(page, 'standard-course');
  await page.getByRole('button', { name: 'Use the twelve-week course' }).click();
  await expect(page.getByLabel('First day')).toBeFocused();
  await page.getByLabel('First day').fill('2087-09-01');
  await expect(page.getByRole('dialog')).toContainText(/due each Sunday.*13 October 2087.*1 December 2087/);
  await takeScreenshots(page, 'twelve-weeks-dialog', expectAccessible);
  await page.getByRole('button', { name: 'Set the course' }).click();
  await expectTerm(page);
  await expect(page.getByText('twelve weeks of homework and two exams')).toBeFocused();
  expect(controls()).toBe(4);
  await takeScreenshots(page, 'twelve-weeks');
});

test('an instructor creates a cohort with the twelve-week course in 4 clicks and fields', async ({
  signedIn: page,
}) => {
  const controls = await countControls(page);
  await page.goto('/cohorts');
  await page.getByLabel('New cohort name').fill(cohortName);
  await page.getByLabel('Course', { exact: true }).selectOption('The twelve-week course');
  await page.getByLabel('First day').fill('2087-09-01');
  await takeScreenshots(page, 'twelve-weeks-cohort', expectAccessible);
  await page.getByRole('button', { name: 'Create cohort' }).click();
  await expect(page.getByText('14 assignments, 14 with dates.')).toBeVisible();
  expect(controls()).toBe(4);
  await page.goto(`${page.url()}/course`);
  await expectTerm(page);
});
