// @slow
import { timePath } from '#contract/attempt/server-time.ts';
import { tutorialCode } from '#ops/commands/pictures/tours.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { firstLines, newestOf } from './harness/data/attempts.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { correct } from './harness/data/sources.ts';
import { passMinutes, tellOf } from './harness/data/time.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

test('the deadline submits although the learner has left, and they continue in overtime', async ({
  signedIn,
  account,
  database,
}) => {
  const workbench = new Workbench(signedIn);
  await workbench.open('/katas/logical-clocks', 'timed');
  await workbench.paste(correct);
  await workbench.expectSaved('saved');
  await signedIn.goto('/robots.txt');
  const { id } = await newestOf(database, account);
  await passMinutes(database, id, 21);
  await expect.poll(async () => (await newestOf(database, account)).end, { timeout: 60_000 }).toBe('expired');
  const [submission] = await database.submission.findMany({ where: { attemptId: id } });
  expect([submission?.by, Buffer.from(submission!.source).toString()]).toEqual(['deadline', correct]);

  await signedIn.goto('/katas/logical-clocks');
  await expect(workbench.start).toContainText('Time ran out, and your code was submitted');
  await workbench.expectVerdict('passed');
  await workbench.start.getByRole('button', { name: 'Continue in overtime' }).click();
  await workbench.untilReady();
  await expect(signedIn.getByRole('timer')).toContainText(/^\+1:\d\dovertime, saved work submitted$/);
  await expect(workbench.verdict.getByRole('link', { name: 'See what comes next' })).toBeVisible();
  await takeScreenshots(signedIn, 'attempt-overtime', expectAccessible);
  await workbench.endPassed();
});

// The test above goes on in overtime, and the worker's tests end an attempt without a draft.
test('an empty attempt that runs out says that nothing was submitted, and hydrates cleanly @full', async ({
  signedIn: page,
  account,
  database,
}) => {
  const complaints: string[] = [];
  page.on('pageerror', ({ message }) => complaints.push(message));
  const workbench = new Workbench(page);
  await workbench.open('/katas/logical-clocks', 'timed');
  const { id } = await newestOf(database, account);
  await passMinutes(database, id, 21);
  await tellOf(database, id);
  await expect(page.getByRole('timer')).toContainText(/^\+1:\d\dovertime$/);
  await expect.poll(async () => (await newestOf(database, account)).end, { timeout: 60_000 }).toBe('expired');
  await page.reload();
  await expect(workbench.start).toContainText('Time ran out, and nothing was submitted.');
  await workbench.start.getByRole('button', { name: 'Continue in overtime' }).click();
  await workbench.untilReady();
  await page.getByRole('banner').getByRole('link', { name: 'Start again' }).click();
  await workbench.start.waitFor();
  await workbench.begin('timed');
  await expect(page.getByRole('banner')).toContainText('Timed, second attempt');
  expect(complaints).toEqual([]);
});

test('an open page shows granted minutes, new points and the attempt’s end without a reload', async ({
  signedIn,
  account,
  other,
  database,
}) => {
  const cohortId = await makeCohort(database, other, account);
  const terms = { points: 20, partial: true, due: '2098-03-08T12:00' };
  await database.assignment.create({ data: { cohortId, kata: 'logical-clocks', ...terms } });
  const points = signedIn.getByRole('region', { name: 'Your points' });
  const workbench = new Workbench(signedIn);
  const timeAsked = signedIn.waitForResponse((answer) => answer.url().endsWith(timePath) && answer.ok());
  await workbench.open('/katas/logical-clocks', 'timed');
  await timeAsked;
  await workbench.typeLine('// begun');
  await workbench.expectSaved('saved');
  const { id, deadlineAt } = await newestOf(database, account);
  await database.grant.create({ data: { attemptId: id, minutes: 10, grantedById: account.id, grantedAt: new Date() } });
  await database.attempt.update({ where: { id }, data: { deadlineAt: new Date(deadlineAt!.getTime() + 600_000) } });
  await tellOf(database, id);
  await expect(signedIn.getByRole('banner')).toContainText('10 min added by Ada Learner');
  await expect(signedIn.getByRole('timer')).toContainText('left of 30:00');
  await expect(signedIn.locator('[data-said=grant]')).toHaveText('10 minutes added to your time.');
  await expect(signedIn).toHaveTitle(/^(30|29) min left · Lamport and vector clocks · Quorum Dojo$/);
  await expect(points.locator('time')).toHaveAttribute('datetime', '2098-03-08T12:10:00.000Z');

  await workbench.paste(tutorialCode().fixed);
  await workbench.submit();
  await expect(points).toContainText('4 of 20 points', { timeout: 60_000 });

  await passMinutes(database, id, 26);
  await tellOf(database, id);
  await expect(signedIn.getByRole('timer')).toContainText(/^[34]:\d\d/);
  await takeScreenshots(signedIn, 'attempt-low', expectAccessible);
  await passMinutes(database, id, 5);
  await tellOf(database, id);
  await expect(signedIn.getByRole('timer')).toContainText('overtime, saved work submitted', { timeout: 60_000 });
  await expect(signedIn.locator('[data-said=time]')).toContainText('Time is up.');
  await expect(points).toContainText(/^4 of 20 points.*Work after the time limit earns no points/);
  await expect(signedIn).toHaveTitle(/^Overtime · .*Lamport and vector clocks · Quorum Dojo$/);
});

test('work written offline is saved as overtime if the deadline passes meanwhile', async ({
  signedIn,
  context,
  account,
  database,
}) => {
  const workbench = new Workbench(signedIn);
  await workbench.open('/katas/logical-clocks', 'timed');
  await workbench.typeLine('// in time');
  await workbench.expectSaved('saved');
  // Open streams still deliver, but new requests fail.
  await context.setOffline(true);
  await workbench.typeLine('// too late');
  await workbench.expectSaved('offline');
  await expect(signedIn.locator('.offline-bar')).toContainText('The clock is still running.');
  const { id } = await newestOf(database, account);
  await passMinutes(database, id, 21);
  await tellOf(database, id);
  await expect.poll(async () => (await newestOf(database, account)).end, { timeout: 60_000 }).toBe('expired');
  await expect(workbench.text).toContainText('// too late');
  await expect(signedIn.locator('.offline-bar')).toContainText(
    'Time is up. Work saved before the deadline is submitted, and later changes will be kept as overtime.',
  );
  await takeScreenshots(signedIn, 'attempt-deadline-offline', expectAccessible);

  await context.setOffline(false);
  await workbench.expectSaved('saved');
  await expect(signedIn.getByRole('timer')).toContainText('overtime, saved work submitted');
  expect(await firstLines(database, { attemptId: id })).toEqual(['// in time', '// too late']);
  const [submission] = await database.submission.findMany({ where: { attemptId: id } });
  expect(Buffer.from(submission!.source).toString()).not.toContain('// too late');
});
