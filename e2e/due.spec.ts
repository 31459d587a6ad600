// @slow
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { passCodingKatas } from './harness/data/completion.ts';
import { moveToZone, zoneAtNoon } from './harness/data/time.ts';
import { CoursePage } from './harness/pages/course.ts';
import { expect, test } from './harness/test.ts';

// `account` instructs, `other` learns.
test.afterEach(({ database }) => removeCohorts(database));

test('a learner in Taipei sees New York’s due dates in local time, across a clock change', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account, other);
  await page.goto(`/cohorts/${cohort}`);
  const step = page.getByRole('listitem').filter({ hasText: 'Set the course' });
  await expect(step).toContainText('To do:');
  // New York puts its clocks forward on 9 March 2098, and back on 2 November.
  await database.assignment.createMany({
    data: [
      { cohortId: cohort, kata: 'raft-election', due: '2098-03-09T23:59' },
      { cohortId: cohort, kata: 'idempotent-payments', due: '2098-11-01T23:59' },
      { cohortId: cohort, kata: 'outage-postmortem', opens: '2098-11-02T09:00' },
    ],
  });
  await step.getByRole('link', { name: 'Edit course' }).click();
  const course = new CoursePage(page);
  await course.edit('logical-clocks', { Due: '2098-03-08' });
  await course.save();
  await page.getByLabel('Time zone').fill('EST');
  await page.getByRole('button', { name: 'Save settings' }).click();
  await expect(page.getByText('Did you mean America/New York?')).toBeVisible();
  await takeScreenshots(page, 'zone-refused');
  await page.getByLabel('Time zone').fill('New York');
  await page.getByRole('button', { name: 'Save settings' }).click();
  await expect(page.getByText('Saved. All dates keep the same day and time, now in New York.')).toBeVisible();
  await takeScreenshots(page, 'course', expectAccessible, { thorough: true });

  const context = await anotherBrowser();
  await signIn(context, installation, other);
  const learner = await context.newPage();
  const moveBack = await moveToZone(learner, 'Asia/Taipei');
  await learner.goto('/');
  await expect(learner.locator('.calendar [data-date]')).toHaveText([
    /Due Sun 9 Mar 2098, 12:59.*Sat 23:59 in New York/,
    /Due Mon 10 Mar 2098, 11:59.*Sun 23:59 in New York/,
    /Due Sun 2 Nov 2098, 11:59.*Sat 23:59 in New York/,
    /Opens Sun 2 Nov 2098, 22:00.*09:00 in New York/,
  ]);
  await takeScreenshots(learner, 'home-dates', expectAccessible);
  await moveBack();

  await page.goto(`/cohorts/${cohort}`);
  await expect(step).toContainText('Done:');
  await expect(page.getByRole('columnheader', { name: 'Clocks' })).toContainText('due 8 Mar');
});

// course-term.spec.ts starts an overdue kata too, and finds it late at home and on the cohort's page.
test('a kata that was due yesterday shows as late, and can still be started @full', async ({
  signedIn: page,
  browser,
  installation,
  account,
  other,
  database,
}) => {
  const cohortId = await makeCohort(database, account, other);
  const timezoneId = zoneAtNoon();
  await database.cohort.update({ where: { id: cohortId }, data: { timeZone: timezoneId } });
  const yesterday = new Date(Date.now() - 24 * 3_600_000).toLocaleDateString('sv', { timeZone: timezoneId });
  await database.assignment.create({ data: { cohortId, kata: 'outage-postmortem', due: `${yesterday}T12:00` } });
  const context = await browser.newContext({ baseURL: installation.url, timezoneId });
  await signIn(context, installation, other);
  const learner = await context.newPage();
  await learner.goto('/');
  await expect(learner.locator('.calendar [data-date=late]')).toHaveText(/Late.*was due yesterday, 12:00$/);
  await page.goto(`/cohorts/${cohortId}`);
  await expect(page.getByRole('group', { name: 'Not started' }).getByRole('link')).toHaveText('Ada Learner');
  await takeScreenshots(page, 'cohort-not-started', expectAccessible);
  await learner.goto('/katas/outage-postmortem/github-2018-10-21');
  await learner.getByRole('button', { name: 'Start the 60-minute clock' }).click();
  await expect(learner.getByRole('timer')).toBeVisible();

  await page.goto(`/cohorts/${cohortId}`);
  await page.getByRole('button', { name: 'Late 1' }).click();
  await expect(page.getByRole('row', { name: /Ada Learner/ })).toContainText(/not met.*overdue/);

  await database.assignment.create({ data: { cohortId, kata: 'election-on-etcd', due: `${yesterday}T12:00` } });
  await learner.goto('/');
  await expect(learner.locator('[data-assigned=election-on-etcd]')).toHaveText([/^Leader election on etcd.*Late/]);
  await page.reload();
  await expect(page.getByRole('columnheader', { name: 'etcd' })).toContainText('due');
  await expect(page.locator('td[data-stop=election-on-etcd]')).toContainText(/not met.*overdue/);
  await context.close();
});

test('an instructor sets one kata in Python and opens another later, and the learner’s pages follow', async ({
  signedIn: page,
  context,
  installation,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account, other);
  const locked = { kata: 'logical-clocks', points: 0, opens: '2098-02-01T09:00', locked: true };
  await database.assignment.create({ data: { cohortId: cohort, ...locked } });
  const course = new CoursePage(page);
  await page.goto(`/cohorts/${cohort}/dates`);
  await expect(page).toHaveURL(`/cohorts/${cohort}/course`);
  await course.edit('outage-postmortem');
  await course.form.getByRole('button', { name: 'Remove from course' }).click();
  await course.edit('raft-election', { Points: '60', Due: '2020-02-14' });
  await course.unfold();
  await course.fill({ TypeScript: false, JavaScript: false });
  // Go is listed only if the installation has it.
  for (const go of await course.field('Go').all()) await go.uncheck();
  await course.save();
  await course.edit('idempotent-payments', { Points: '40', Opens: '2098-03-01', Due: '2098-02-08' });
  await course.submit();
  await expect(course.field('Due')).toBeFocused();
  await expect(course.field('Due')).toHaveAccessibleDescription('It must be due after it opens.');
  await takeScreenshots(page, 'course-refused', expectAccessible);
  await course.fill({ Due: '2098-03-08' });
  await course.save();
  await expect(page.getByRole('heading', { name: '3 assignments, 100 points' })).toBeVisible();

  await page.goto('/robots.txt');
  await signIn(context, installation, other);
  await page.goto('/');
  const own = page.getByRole('region', { name: /^Your course/ });
  await expect(own).toContainText('0 of 100 points');
  await expect(own.locator('[data-assigned]')).toHaveText([
    /Raft.*Late.*in Python.*60 points/,
    /payments.*Opens .* 2098, 09:00.*40 points/,
    /clocks.*Locked until/,
  ]);
  await takeScreenshots(page, 'home-course', expectAccessible);
  await page.goto('/katas/idempotent-payments');
  const early = /An attempt that starts now earns no points\. The assignment opens .* 2098/;
  await expect(page.getByRole('region', { name: 'Start' }).getByText(early)).toBeVisible();
  await expect(page.getByRole('button', { name: /^Start/ })).toBeEnabled();
  await takeScreenshots(page, 'start-early', expectAccessible);
  await page.goto('/katas/raft-election');
  await page.getByText('Other modes and languages').click();
  await expect(page.getByRole('radio', { name: 'Python' })).toBeChecked();
  await page.getByRole('radio', { name: 'TypeScript' }).check();
  const warning = 'TypeScript earns no points in your course. Use Python.';
  await expect(page.getByText(warning)).toBeVisible();
  await takeScreenshots(page, 'start-no-points');
  await page.getByRole('radio', { name: /^Practice/ }).check();
  await page.getByRole('button', { name: 'Start practice (no points)' }).click();
  await expect(page.getByRole('region', { name: 'Your points' })).toContainText(/^60 points.*Practice earns no points/);
  await expect(page.getByRole('region', { name: 'Editor' })).toContainText(warning);
  await takeScreenshots(page, 'editor-no-points');

  await test.step('a later change first says whose points it moves', async () => {
    // The stored pass is older than the practice attempt, and takes its number.
    await database.attempt.updateMany({ where: { accountId: other.id }, data: { number: 2 } });
    await passCodingKatas(database, other, { bothClocks: false });
    await page.goto('/robots.txt');
    await signIn(context, installation, account);
    await page.goto(`/cohorts/${cohort}/course?edit=raft-election`);
    await course.unfold();
    await course.fill({ TypeScript: true });
    await course.submit();
    const dialog = page.getByRole('dialog', { name: 'Change these learners’ points?' });
    await expect(dialog).toContainText('Raft leader election: from 0 to 60');
    await expect(dialog.getByRole('listitem')).toHaveText([other.name]);
    await takeScreenshots(page, 'course-confirm', expectAccessible);
    await dialog.getByRole('button', { name: 'Go back' }).click();
    await course.submit();
    await dialog.getByRole('button', { name: 'Confirm and save' }).click();
    await expect(page.getByText('Saved.', { exact: true })).toBeVisible();
    await expect(course.row('raft-election')).toContainText('TypeScript, Python');
  });
});

test('extra time granted in advance shows before the start, and on the clock', async ({
  signedIn: page,
  context,
  installation,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account, other);
  await page.goto(`/cohorts/${cohort}/learners/${other.id}`);
  await page.getByRole('button', { name: 'More time' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('Percent of the limit')).toBeFocused();
  await dialog.getByLabel('Percent of the limit').fill('25');
  await dialog.getByLabel('Minutes').fill('5');
  await expect(dialog).toContainText('lasts 80 minutes');
  await takeScreenshots(page, 'extra-time', expectAccessible);
  await page.keyboard.press('Enter');
  await expect(page.getByText('Timed attempts are extended by 25% and 5 minutes.')).toBeVisible();

  await page.goto('/robots.txt');
  await signIn(context, installation, other);
  await page.goto('/katas/outage-postmortem/github-2018-10-21');
  await expect(page.getByText('plus your 20 extra minutes')).toBeVisible();
  await page.getByRole('button', { name: 'Start the 80-minute clock' }).click();
  await expect(page.getByRole('timer')).toHaveText(/^(79|80):\d\d.*left of 80:00/);
  await expect(page.getByText('20 min added by Ada Learner')).toBeVisible();
});
