/** What the staff of a linked cohort decide in a term, with Canvas's stand-in. */
import { randomBytes } from 'node:crypto';
import type { Page } from '@playwright/test';
import { readCourse } from '#domain/course/read-course.ts';
import { linksOf } from '#domain/platform/links.ts';
import type { Click } from '#domain/platform/testing/launch-claims.ts';
import { StandIn } from '#domain/platform/testing/stand-in.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { inMinutes, kata } from './harness/data/exam.ts';
import { press } from './harness/sign-on.ts';
import { expect, test } from './harness/test.ts';

test.use({ operator: true });

const platform = new StandIn('canvas');
test.beforeAll(() => platform.start('localhost'));
test.afterEach(async ({ database }) => {
  platform.stop();
  const launched = await database.account.findMany({ where: { launches: { some: {} }, operator: false } });
  await database.platform.deleteMany();
  await removeCohorts(database);
  for (const account of launched) await removeAccount(database, account);
});

const launch = (page: Page, click: Click) => page.evaluate((url) => location.assign(url), platform.clickUrl(click));

async function confirm(page: Page, opener: string, yes: string, screenshot?: string): Promise<void> {
  await page.getByRole('button', { name: opener }).press('Enter');
  const dialog = page.getByRole('dialog');
  await expect(dialog).toBeVisible();
  if (screenshot) await takeScreenshots(page, screenshot, expectAccessible);
  await dialog.getByRole('button', { name: yes, exact: true }).press('Enter');
  await expect(dialog).toBeHidden();
}

test('an instructor confirms staff, admits and matches a learner, and ends the term @slow', async ({
  signedIn: page,
  account,
  other,
  anotherBrowser,
  database,
  installation,
}) => {
  const code = randomBytes(16).toString('hex');
  const { id: platformId } = await database.platform.create({
    data: { name: 'Canvas', origins: [platform.origin], code, createdAt: new Date() },
  });
  await page.goto(platform.registrationUrl(`${installation.url}/api/lti/register/${code}`));
  const cohortId = await makeCohort(database, account, other);
  const exam = { kata, title: 'Midterm', points: 40, examMinutes: 30, opens: inMinutes(60), due: inMinutes(120) };
  const cohort = await database.cohort.update({
    where: { id: cohortId },
    data: { keepsWaysIn: true, assignments: { create: exam } },
  });
  const course = platform.addCourse();
  const { key, title } = linksOf(await readCourse(database, cohortId), cohort)[0]!;
  platform.addLink(course, { type: 'ltiResourceLink', title, custom: { assignment: key } });
  const link = course.links[0]!;
  for (const user of [
    { name: 'Ada Byron', email: 'ada@example.test', sections: ['Monday'] },
    { name: 'Ben Okoro', email: other.email, sections: ['Thursday'] },
  ])
    course.members.add(platform.addUser('Learner', user));
  const theirs = { deployment: '1', context: course.id, title: 'Systems', columnsUrl: platform.columnsUrl(course) };
  await database.platformCourse.create({
    data: { ...theirs, membersUrl: platform.membersUrl(course), platformId, cohortId, dueAt: new Date() },
  });
  const address = `/cohorts/${cohortId}`;
  const heading = (of: Page) => of.getByRole('heading', { level: 1 });
  const visitor = await (await anotherBrowser()).newPage();

  await test.step('Student View needs no account', async () => {
    await launch(visitor, { user: platform.addUser('Tester'), course, link });
    await expect(heading(visitor)).toHaveText('This link works for learners');
    await takeScreenshots(visitor, 'student-view', expectAccessible);
  });

  await test.step('a new assistant waits until the instructor confirms them', async () => {
    const user = platform.addUser('Assistant', { name: 'Kim Tutor', email: 'kim@example.test' });
    await launch(visitor, { user, course, link });
    await press(visitor, 'Create account');
    await expect(heading(visitor)).toHaveText('An instructor must confirm you');
    await takeScreenshots(visitor, 'waiting-staff', expectAccessible);
    await page.goto(address);
    await takeScreenshots(page, 'linked-cohort');
    await confirm(page, 'Confirm Kim Tutor', 'Confirm');
    await visitor.getByRole('link', { name: 'Check again' }).click();
    await expect(visitor).toHaveURL(new RegExp(`${address}/exams/`));
  });

  await test.step('once the other ways in are closed, an unlinked account needs admitting', async () => {
    await confirm(page, 'Close the other ways in', 'Close them');
    await expect(page.getByText('They join from Canvas.')).toBeVisible();
    await page.goto(`${address}/exams/${kata}`);
    await expect(page.getByText('Account not linked')).toBeVisible();
    await confirm(page, 'Admit for', 'Admit', 'admit-learner');
    await expect(page.getByText('Account not linked')).toBeHidden();
  });

  await test.step('the class list arrives, and the instructor matches that account', async () => {
    // The installation takes up to 20 s to start its grade worker.
    await expect.poll(() => database.invitation.count({ where: { cohortId } }), { timeout: 120_000 }).toBe(2);
    await page.goto(`${address}/people`);
    await takeScreenshots(page, 'class-list', expectAccessible);
    await confirm(page, 'Match all by address', 'Match', 'match-all');
    await expect(page.getByRole('row', { name: /Ben Okoro/ })).toContainText('Joined');
  });

  await test.step('the zeros go out, and a click on the archived cohort offers a new term', async () => {
    await page.goto(`${address}/platform`);
    await confirm(page, 'Send the zeros now', 'Send', 'send-zeros');
    await expect(page.getByRole('button', { name: 'Take the zeros back' })).toBeVisible();
    await page.goto(address);
    await confirm(page, 'Archive cohort', 'Archive');
    await launch(page, { user: platform.addUser('Instructor'), course, link });
    await expect(heading(page)).toHaveText('Start a new term in Systems 0?');
    await takeScreenshots(page, 'new-term', expectAccessible);
  });
});
