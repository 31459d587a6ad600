/** The platform is at localhost and the site at 127.0.0.1, so the browser treats them as two sites. */
import type { Page } from '@playwright/test';
import { isFull } from '#contract/testing/depth.ts';
import { shownIn } from '#domain/platform/testing/gradebook.ts';
import type { Click } from '#domain/platform/testing/launch-claims.ts';
import { StandIn } from '#domain/platform/testing/stand-in.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount } from './harness/data/account.ts';
import { cohortName, removeCohorts } from './harness/data/cohort.ts';
import { inMinutes, kata } from './harness/data/exam.ts';
import { press } from './harness/sign-on.ts';
import { expect, test } from './harness/test.ts';

test.use({ operator: true });

const platform = new StandIn();
test.beforeAll(() => platform.start('localhost'));
test.afterEach(async ({ database }) => {
  platform.stop();
  const launched = await database.account.findMany({ where: { launches: { some: {} }, operator: false } });
  await database.platform.deleteMany();
  for (const account of launched) await removeAccount(database, account);
  await removeCohorts(database);
});

/** React marks an element once its handlers work. */
const untilAwake = (page: Page, selector: string) =>
  expect
    .poll(() =>
      page
        .frameLocator('iframe')
        .locator(selector)
        .evaluate((element) => Object.keys(element).length),
    )
    .toBeGreaterThan(0);

async function throughFrame(page: Page, click: Click): Promise<Page> {
  await page.goto(platform.framed(platform.clickUrl(click)));
  await untilAwake(page, 'main a');
  const frame = page.frameLocator('iframe');
  const [tab] = await Promise.all([
    page.context().waitForEvent('page'),
    frame.getByRole('link', { name: 'Open in a new tab' }).press('Enter'),
  ]);
  await expect(frame.getByRole('status')).toContainText('open in another tab');
  return tab;
}

test('a course goes from its registration to a second launch during an exam @slow', async ({
  signedIn: page,
  anotherBrowser,
  database,
}) => {
  const course = platform.addCourse();
  const teacher = { user: platform.addUser('Instructor'), course };
  const user = platform.addUser('Learner');

  await test.step('the operator hands over one address, which the platform opens in a frame', async () => {
    await page.goto('/installation');
    await page.getByText('Add a platform').click();
    await page.getByLabel('Name', { exact: true }).fill('Campus');
    const origin = page.getByLabel('Address', { exact: true });
    await origin.fill('campus');
    await press(page, 'Add platform');
    await expect(origin).toHaveAccessibleDescription('Enter an address that begins with https://.');
    await expect(origin).toBeFocused();
    await expect(origin).toHaveValue('campus');
    await origin.fill(platform.origin);
    await press(page, 'Add platform');
    const address = await page.getByText('/api/lti/register/').innerText();
    await takeScreenshots(page, 'platform', expectAccessible);
    await page.goto(platform.framed(platform.registrationUrl(address)));
    await untilAwake(page, 'main button');
    await page.frameLocator('iframe').getByRole('button', { name: 'Continue' }).click();
    await expect(page).toHaveTitle('org.imsglobal.lti.close');
  });

  const cohortId = await test.step('they link a course in a tab, and the frame takes their choice back', async () => {
    const tab = await throughFrame(page, teacher);
    await tab.getByLabel('New cohort name').fill(cohortName);
    await press(tab, 'Create cohort');
    await expect(tab.getByRole('heading', { level: 1 })).toHaveText('Add to Systems 0');
    const linked = await database.platformCourse.findFirstOrThrow({ where: { platform: { name: 'Campus' } } });
    const exam = { kata, title: 'Midterm', points: 40, examMinutes: 30, roomCode: 'QUORUM' };
    await database.assignment.create({
      data: { cohortId: linked.cohortId, ...exam, opens: inMinutes(-1), due: inMinutes(90) },
    });
    expect((await tab.reload())!.headers()['content-security-policy']).toContain("frame-ancestors 'none'");
    await tab.getByLabel('Midterm').check();
    await takeScreenshots(tab, 'platform-choice', expectAccessible);
    await press(tab, 'Add to Campus');
    await expect(page.frameLocator('iframe').getByText('Added.')).toBeVisible();
    return linked.cohortId;
  });

  await test.step('without a frame, the tab takes the choice back itself', async () => {
    await page.evaluate((url) => location.assign(url), platform.clickUrl(teacher));
    await page.getByLabel('Raft leader election').check();
    await press(page, 'Add to Campus');
    await expect(page.getByText('Added.')).toBeVisible();
    expect(course.links.map(({ title }) => title)).toEqual(['Midterm', 'Raft leader election']);
  });

  const laptop = await (await anotherBrowser()).newPage();
  const click = { user, course, link: course.links[0]! };
  const sittings = () =>
    database.attempt.findMany({ where: { examCohortId: cohortId }, select: { sessionId: true, accountId: true } });

  await test.step('a learner agrees once, and still needs the room code and Start', async () => {
    const tab = await throughFrame(laptop, click);
    await expect(tab.getByRole('main')).toContainText('What instructors will see');
    await press(tab, 'Create account and join');
    await expect(tab.getByRole('heading', { level: 1 })).toHaveText('Exam: Midterm');
    expect(await sittings()).toEqual([]);
    await tab.getByLabel('Room code').fill('quorum');
    await press(tab, 'Start the exam');
    await expect(tab.getByRole('timer')).toBeVisible();
    await tab.close();
  });

  await test.step('a second launch keeps the seat, and one in another browser waits', async () => {
    const before = await sittings();
    const tab = await throughFrame(laptop, click);
    await expect(tab.getByRole('timer')).toBeVisible();
    await tab.close();
    await page.evaluate((url) => location.assign(url), platform.clickUrl(click));
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('An instructor must admit this browser');
    expect(await sittings()).toEqual(before);
  });

  // The installation takes up to 20 s to start its grade worker.
  if (!isFull) return;
  const given = { assignment: 'raft-election', points: 1, outOf: 1, fraction: 0, reason: 'Shown in class.' };
  await database.adjustment.create({
    data: { cohortId, accountId: (await sittings())[0]!.accountId, ...given, createdAt: new Date() },
  });
  await expect.poll(() => shownIn(course.links[1]!.column!, user.sub), { timeout: 120_000 }).toBe(1);
});
