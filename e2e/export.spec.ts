import { readFile } from 'node:fs/promises';
import { readSheet } from 'read-excel-file/node';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts, written } from './harness/data/cohort.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

const kata = 'raft-election';

test('an instructor exports the gradebook and adjusts a grade, which reaches Canvas and the learner', async ({
  signedIn: page,
  account,
  other,
  database,
  context,
  installation,
}) => {
  const cohortId = await makeCohort(database, account, other);
  const due = '2020-10-25T23:59';
  await database.assignment.createMany({
    data: [
      { cohortId, kata, points: 20, due },
      { cohortId, kata: 'logical-clocks', points: 10, due },
    ],
  });
  const listed = { cohortId, invitedAt: new Date(), section: 'Tuesday' };
  await database.invitation.createMany({
    data: [
      { ...listed, code: other.id, studentId: '0012345', name: other.name, email: other.email, accountId: other.id },
      { ...listed, code: account.id, studentId: '0012345', name: 'Never Came', email: 'never@example.test' },
    ],
  });
  const clock = { limitSeconds: 7200, deadlineAt: new Date(Date.now() + 3_600_000), endedAt: new Date() };
  const attempt = await someAttempt(database, other.id, { kata, mode: 'timed', end: 'handed_in', ...clock });
  const passed = { kind: 'passed', bonus: [], bonusViolations: [], sample: { nodes: 1, events: [] } };
  await database.submission.create({
    data: {
      accountId: other.id,
      kata,
      attemptId: attempt.id,
      language: 'typescript',
      source: Buffer.from(' '),
      state: 'done',
      verdict: { ...internalErrorVerdict({ id: '', kata }), ...passed },
    },
  });
  await written(database, other.id, 'explanation', 1);

  await page.goto(`/cohorts/${cohortId}`);
  await page.getByRole('button', { name: 'Export' }).click();
  await expect(page.getByText(`${other.name}: Raft leader election`)).toBeVisible();
  await expect(page.getByText(`${other.name}: shares 0012345 with Never Came`)).toBeVisible();
  await takeScreenshots(page, 'export-menu', expectAccessible);
  async function save(name: string, as: string): Promise<Buffer> {
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name }).click()]);
    expect(download.suggestedFilename()).toBe(`distributed-systems-autumn-${as}`);
    return readFile(await download.path());
  }
  const [, ada, absent] = await readSheet(await save('Gradebook as Excel workbook', 'gradebook.xlsx'));
  const who = ['0012345', 'Tuesday', other.name, other.email];
  const note = 'awaiting review, shares 0012345 with Never Came, Raft leader election: lacks only a review';
  expect(ada!.slice(0, 12)).toEqual([...who, 0, note, 0, null, 'yes', 0, null, 'yes']);
  expect(absent!.slice(4, 7)).toEqual([null, `not joined, shares 0012345 with ${other.name}`, null]);

  // The menu no longer offers the matrix, but its address stays.
  const lines = (await (await page.request.get(`/cohorts/${cohortId}/export/matrix.csv`)).body())
    .toString()
    .split('\r\n');
  expect(lines[0]).toMatch(/^\uFEFFaccount_id,name,email,work,requirements_met,/);
  expect(lines[1]).toContain(`${other.id},${other.name},${other.email},shared,1,`);
  const file = await page.request.get(`/cohorts/${cohortId}/export/submissions.json`);
  expect(file.headers()).toMatchObject({ 'cache-control': 'private, no-store', 'x-content-type-options': 'nosniff' });
  await page.keyboard.press('Escape');

  // A mistake for a whole section is undone where it was made.
  const adjust = page.getByRole('button', { name: 'Adjust', exact: true });
  const dialog = page.getByRole('dialog');
  const assignments = dialog.getByRole('combobox', { name: 'Assignment' });
  const points = dialog.getByLabel('Points, out of 20');
  await adjust.press('Enter');
  await expect(assignments).toBeFocused();
  await assignments.selectOption(kata);
  await dialog.getByLabel('Section').selectOption('Tuesday');
  await dialog.getByLabel('Find learners').press('ArrowDown');
  await page.keyboard.press('Space');
  await points.fill('20');
  await dialog.getByLabel('Reason').fill('The network failed.');
  await points.press('Enter');
  await expect(dialog.getByRole('checkbox', { name: '20 of 20' })).not.toBeChecked();
  await takeScreenshots(page, 'adjust-several', expectAccessible);
  await dialog.getByRole('button', { name: 'Undo: Set to 20 points' }).press('Enter');
  const confirm = dialog.getByRole('button', { name: 'Yes, undo it' });
  await expect(confirm).toBeInViewport();
  await confirm.press('Enter');
  await expect(dialog).toContainText('None for this assignment.');

  await page.goto(`/cohorts/${cohortId}/learners/${other.id}`);
  const raft = page.getByRole('region', { name: 'Course' }).getByRole('listitem').filter({ hasText: 'Raft' });
  await expect(raft).toContainText('In review Late');
  const reason = 'Passed <two> minutes over the limit.';
  await adjust.press('Enter');
  await assignments.selectOption(kata);
  await points.fill('175');
  await dialog.getByLabel('Reason').fill(reason);
  await dialog.getByRole('button', { name: 'Save' }).press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('This assignment is worth 20 points.');
  await expect(points).toBeFocused();
  await takeScreenshots(page, 'adjust-one');
  await points.fill('17,5');
  await points.press('Enter');
  await expect(raft).toContainText('Set to 17.5 points');
  await expect(adjust).toBeFocused();
  await raft.getByRole('button', { name: 'Other dates' }).press('Enter');
  await dialog.getByLabel('Due').fill('2098-01-31T23:59');
  await dialog.getByRole('button', { name: 'Save dates' }).press('Enter');
  await expect(raft).toContainText('Due Fri 31 Jan 2098, 23:59');
  await expect(raft).not.toContainText('Late');
  await takeScreenshots(page, 'learner-course', expectAccessible);

  // The platforms' files leave out people who share an ID.
  await database.invitation.deleteMany({ where: { cohortId, accountId: null } });
  const canvas = await page.request.get(`/cohorts/${cohortId}/export/gradebook-canvas.csv`);
  const [titles, , row] = (await canvas.text()).split('\r\n').map((line) => line.split(','));
  expect([row![2], row![titles!.indexOf('Raft leader election')]]).toEqual(['0012345', '17.5']);

  await signIn(context, installation, other);
  await page.goto('/');
  await expect(page.getByRole('main')).toContainText('17.5 of 20 points');
  await expect(page.getByRole('main')).toContainText(reason);
  await takeScreenshots(page, 'home-adjusted');
});
