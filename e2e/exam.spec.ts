// @slow
/** app/_server/work/exam/fair-points.database.test.ts plays the ways around an exam that need no browser. */
import type { Page } from '@playwright/test';
import { jobAddresses } from '#contract/job/submit.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeAccount, removeAccount, signIn, type TestAccount } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { exportedPoints, inMinutes, kata, solution } from './harness/data/exam.ts';
import { passMinutes, tellOf } from './harness/data/time.ts';
import { CoursePage } from './harness/pages/course.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

/** The kata's second assignment. */
const exam = `${kata}--2`;
const withoutKeepTtl = solution.replace('{ IFEQ: claim, KEEPTTL: true }', '{ IFEQ: claim }');
const people: TestAccount[] = [];

test.afterEach(async ({ database }) => {
  for (const person of people.splice(0)) await removeAccount(database, person);
  await removeCohorts(database);
});

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click();
const points = (page: Page) => page.getByRole('region', { name: 'Your points' });

async function startWith(page: Page, code: string): Promise<void> {
  await page.getByRole('radio', { name: 'JavaScript' }).check();
  await page.getByLabel('Room code').fill(code);
  await press(page, 'Start the exam');
}

test('an instructor sets an exam, runs the room and exports the points that each learner earned in it', async ({
  signedIn: room,
  account: instructor,
  anotherBrowser,
  database,
  installation,
}) => {
  test.slow();
  const cohortId = await makeCohort(database, instructor);
  async function learner(name: string, extraPercent = 0): Promise<TestAccount> {
    const made = await makeAccount(database, false);
    people.push(made);
    const since = new Date(0);
    const place = { cohortId, joinedAt: since, sharesSince: since, gradesStaySince: since, extraPercent };
    const memberships = { create: { ...place, role: 'learner' as const } };
    await database.account.update({ where: { id: made.id }, data: { name, memberships } });
    return made;
  }
  async function laptopOf(owner: TestAccount): Promise<Workbench> {
    const context = await anotherBrowser();
    await signIn(context, installation, owner);
    return new Workbench(await context.newPage());
  }
  async function passOutside({ request }: Page): Promise<string> {
    const data = { kata, language: 'javascript', source: `// From practice\n${solution}` };
    const sent = await request.post(jobAddresses.submission, { data, headers: { origin: installation.url } });
    const { id } = (await sent.json()) as { id: string };
    expect(await (await request.get(`${jobAddresses.submission}/${id}/events`)).text()).toContain('"kind":"passed"');
    return id;
  }
  const course = new CoursePage(room);
  const exported = (assignment = exam) => exportedPoints(room.request, cohortId, assignment);
  const ada = await learner('Ada');
  const ben = await learner('Ben', 50);
  const cleo = await learner('Cleo');
  const laptop = await laptopOf(ada);
  const spare = await laptopOf(ada);
  const practised = await passOutside(laptop.page);
  await laptop.page.goto('/');
  await spare.open(`/katas/${kata}`);

  await test.step('the instructor sets homework and an exam on one kata', async () => {
    await room.goto(`/cohorts/${cohortId}/course`);
    await course.add(kata, { Points: '10', 'Against the clock': true });
    await expect(course.row(kata)).toBeVisible();
    await course.add(kata, {
      Title: 'Midterm',
      Points: '40',
      'Partial credit': true,
      Supervised: true,
      Minutes: '30',
      Opens: inMinutes(-1),
      Closes: inMinutes(120),
      'Room code': 'QUORUM',
    });
  });

  await test.step('the blue button leads Ada to the exam, and she learns its kata only as she starts', async () => {
    const { page } = laptop;
    for (const path of [`/submissions/${practised}`, `/katas/${kata}/passed`, `/katas/${kata}`])
      expect(await (await page.request.get(path)).text()).not.toContain('IFEQ: claim');
    // Both pages were open before the exam was set. This spares the wait for their next question.
    for (const open of [page, spare.page])
      await open.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    await expect(spare.page.getByRole('button', { name: 'Start the exam' })).toBeVisible();
    await expect(page.locator(`[data-assigned=${kata}]`)).toContainText('Closed for your exam');
    await expect(page.locator('[data-kata], [data-assigned]:has(h4 a)').filter({ hasText: 'Midterm' })).toHaveCount(0);
    await page.getByRole('link', { name: 'Go to the exam', exact: true }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Exam: Midterm');
    await expect(page.getByRole('main')).not.toContainText(/payments|redis/i);
    await expect(page.getByRole('main')).toContainText('This attempt and its grade stay with');
    await takeScreenshots(page, 'exam-start', expectAccessible);
    await startWith(page, 'wrong');
    await expect(page.getByRole('main').getByRole('alert')).toContainText('room code');
    // This document has shown her home page, so the exam needs a new one.
    await Promise.all([page.waitForEvent('load'), startWith(page, 'quorum')]);
    await laptop.untilReady();
    expect(await page.content()).not.toContain('From practice');
  });

  await test.step('the instructor raises the minutes, and her open page follows', async () => {
    await course.edit(exam, { Minutes: '40' });
    await course.save('Saved. 1 running clock was extended.');
    await expect(laptop.page.getByRole('timer')).toHaveText(/^3[789]:\d\d.*left of 40:00/);
    await course.row(exam).getByRole('link', { name: 'Exam room' }).click();
    await expect(room.getByRole('region', { name: 'Writing 1' })).toContainText('Ada');
    await expect(room.getByRole('region', { name: 'Not started 2' })).toBeVisible();
  });

  await test.step('history and a sibling’s solutions lead back to the exam', async () => {
    for (const path of ['/attempts', `/submissions/${practised}`, '/katas/payments-on-dynamodb/passed'])
      expect(new URL((await laptop.page.request.get(path)).url()).pathname).toBe(`/katas/${kata}`);
  });

  await test.step('she can paste a solution neither whole nor in three pieces', async () => {
    const { page } = laptop;
    await laptop.type('// My own start');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const third = Math.ceil(solution.length / 3);
    for (const text of [solution, ...[0, 1, 2].map((piece) => solution.slice(piece * third, (piece + 1) * third))]) {
      await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
      await page.keyboard.press('Control+V');
    }
    await expect(page.getByText('You can paste only text that you copied in this attempt.')).toBeVisible();
    await expect(laptop.text).toHaveText('// My own start');
    await laptop.expectSaved('saved');
  });

  await test.step('a spare laptop waits until the instructor admits it, and the first is then out', async () => {
    await spare.page.goto('/');
    await expect(spare.page.getByText('Waiting for an instructor')).toBeVisible();
    await takeScreenshots(spare.page, 'exam-waiting', expectAccessible);
    await expect(room.getByRole('button', { name: /^Admit Ada/ })).toBeEnabled();
    await takeScreenshots(room, 'exam-room', expectAccessible);
    await press(room, /^Admit Ada/);
    await spare.untilReady();
    await expect(spare.text).toHaveText('// My own start');
    expect((await laptop.page.request.get(`/katas/${kata}`)).url()).toContain('/sign-in');
    await laptop.page.goto('about:blank');
  });

  await test.step('she passes and finishes, and her earlier work returns', async () => {
    await spare.type(solution);
    await spare.submit();
    await spare.expectVerdict('passed');
    await takeScreenshots(spare.page, 'exam-passed', expectAccessible);
    await press(spare.page, 'Finish the exam');
    await spare.page.getByRole('dialog').getByRole('button', { name: 'Finish the exam' }).click();
    await expect(points(spare.page)).toContainText(/Midterm.*: 40 of 40 points\./);
    await expect(spare.page.getByRole('button', { name: 'Start the exam' })).toHaveCount(0);
    expect(await (await spare.page.request.get(`/submissions/${practised}/source`)).text()).toContain('From practice');
    await spare.page.goto('about:blank');
  });

  await test.step('Ben gets his extra time, five minutes more and a notice, but lacks KEEPTTL at the end', async () => {
    const { page } = laptop;
    await signIn(page.context(), installation, ben);
    await page.goto('/exam');
    await expect(page.getByRole('main')).toContainText('60 minutes');
    await startWith(page, 'QUORUM');
    await laptop.untilReady();
    await laptop.type(withoutKeepTtl);
    const noted = page.waitForResponse('**/api/drafts/*/run');
    await press(page, /^Run/);
    expect((await noted).status()).toBe(200);
    // Time runs out in the middle of a line, after a stray key in another language.
    await laptop.typeLine('const half =');
    await laptop.choose('typescript');
    await laptop.typeLine('=');
    await laptop.expectSaved('saved');

    await expect(room.getByRole('region', { name: 'Writing 1' })).toContainText('Ben');
    await press(room, 'More time for all');
    await room.getByLabel('Minutes', { exact: true }).fill('5');
    await press(room, 'Give time to 1 learner');
    await expect(page.getByRole('timer')).toContainText(/6[234]:\d\d/);
    await expect(page.locator('[data-said=grant]')).toContainText('5 minutes added to your time');
    await press(room, /notice/i);
    await room.getByRole('textbox', { name: 'Notice for all learners' }).fill('Keys live for a day.');
    await press(room, /^Post/);
    await expect(page.getByRole('region', { name: 'Notices' })).toContainText('Keys live for a day.');
    expect(await exported()).toEqual({ [ada.email]: '40', [ben.email]: '', [cleo.email]: '' });

    const { id } = await database.attempt.findFirstOrThrow({ where: { accountId: ben.id } });
    await passMinutes(database, id, 66);
    await tellOf(database, id);
    await expect(points(page)).toContainText(/Midterm.*: 32 of 40 points\./, { timeout: 120_000 });
    await expect(page.locator('[data-verdict]')).toHaveAttribute('data-verdict', 'failed');
    await takeScreenshots(page, 'exam-result');
  });

  await test.step('Cleo stays away, and the exam earns nobody the homework’s points', async () => {
    const past = { opens: inMinutes(-120), due: inMinutes(-60) };
    await database.assignment.updateMany({ where: { cohortId, id: exam }, data: past });
    expect(await exported()).toEqual({ [ada.email]: '40', [ben.email]: '32', [cleo.email]: '0' });
    expect(await exported(kata)).toEqual({ [ada.email]: '0', [ben.email]: '0', [cleo.email]: '0' });
  });

  await test.step('the instructor goes through the code by keyboard, and adjusts Ben’s points', async () => {
    await room.getByRole('link', { name: 'Mark', exact: true }).click();
    await expect(room.getByRole('heading', { level: 1 })).toHaveText('Ada');
    await room.keyboard.press('j');
    await expect(room.getByRole('heading', { level: 1 })).toHaveText('Ben');
    await takeScreenshots(room, 'exam-marking', expectAccessible);
    await room.keyboard.press('a');
    await expect(room.getByLabel('Points, out of 40')).toBeFocused();
    await room.keyboard.type('36');
    await room.getByLabel('Reason').fill('Only KEEPTTL is missing.');
    await press(room, 'Save');
    await expect(room.getByText('Adjusted from 32: Only KEEPTTL is missing.')).toBeVisible();
    expect(await exported()).toMatchObject({ [ben.email]: '36' });
    expect(await (await room.request.get(`/cohorts/${cohortId}/changes`)).text()).toContain('Admitted another browser');
  });
});
