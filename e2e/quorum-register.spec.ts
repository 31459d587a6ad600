// @full In CI, own-kata.spec.ts takes a kata in a folder through the browser.
import { join } from 'node:path';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount, signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const kata = 'quorum-register';
const { mutants, solutions } = parseFolder(readFolder(join(import.meta.dirname, '../content/katas', kata)));
const noWriteBack = mutants.find(({ name }) => name === 'no-write-back')!;
const solution = solutions.find(({ file }) => file === 'two-phases.ts')!;

test.afterEach(async ({ database, account, other }) => {
  for (const person of [other, account]) await removeAccount(database, person);
  await removeCohorts(database);
});

test('a learner fails the quorum register, steps through the stale read, and passes', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  await someAttempt(database, account.id, { kata });
  await workbench.open(`/katas/${kata}?language=typescript`);
  const failed = await workbench.judge(noWriteBack.source, 'failed');
  await expect(failed).toContainText('A read returned the wrong value');
  await takeScreenshots(page, 'quorum-register-failed');

  // Each installation has seeds of its own, so nodes, values and times vary.
  await failed.getByRole('link', { name: 'Step through' }).first().click();
  const step = page.getByRole('listitem').and(page.locator('[aria-current=step]'));
  const state = page.getByRole('region', { name: 'State tables' });
  const picture = page.getByRole('region', { name: 'Execution diagram' });
  const reads = state.getByRole('row', { name: /^read\(\)/ });
  await expect(state.getByRole('table', { name: 'All nodes’ fields' })).toContainText('copy.counter');
  await page.keyboard.press('v');
  await expect(step).toContainText(/replies read\(\) → (null|"v\d+")/);
  await expect(reads.filter({ hasText: ', changed' })).toHaveCount(1);
  await expect(picture.locator('[data-request=answered]').first()).toBeVisible();
  await takeScreenshots(page, 'quorum-register-execution', expectAccessible);

  // A step earlier, the stale read is open, and an earlier read has returned the newer value.
  await page.keyboard.press('ArrowLeft');
  await expect(reads.filter({ hasText: 'open' }).first()).toBeVisible();
  await expect(reads.filter({ hasText: /"v\d+"/ }).first()).toBeVisible();
  await expect(state.getByRole('row', { name: /^Node\s\d+ \{.*value:\s"v\d+"/ }).first()).toBeVisible();

  await page.keyboard.press('Escape');
  await expect(workbench.editor).toBeVisible();
  const passed = await workbench.judge(solution.source, 'passed');
  await expect(passed).toContainText(/[\d.]+ messages per operation, on 3 nodes without faults/);
  await takeScreenshots(page, 'quorum-register-passed');
});

test('two bugs under one rule get two names, which the learner beats and the instructor counts', async ({
  signedIn: page,
  account,
  other: instructor,
  anotherBrowser,
  database,
  installation,
}) => {
  const cohortId = await makeCohort(database, instructor, account);
  await database.assignment.create({ data: { cohortId, kata, title: 'Register', points: 12 } });
  await page.goto(`/katas/${kata}`);
  await page.getByRole('button', { name: 'Next event' }).click();
  await takeScreenshots(page, 'quorum-register-opening', expectAccessible);

  const headlines = {
    'ack-before-save': 'A node vouched for a copy that it had not saved',
    'no-write-back': 'A read returned a value before a majority had it',
  };
  const workbench = new Workbench(page);
  await workbench.open(`/katas/${kata}?language=typescript`, 'timed');
  for (const [mutant, name] of Object.entries(headlines)) {
    await workbench.paste(mutants.find((one) => one.name === mutant)!.source);
    await workbench.submit();
    await expect(workbench.verdict.getByRole('heading', { name })).toBeVisible({ timeout: 60_000 });
  }

  const office = await anotherBrowser();
  await signIn(office, installation, instructor);
  const desk = await office.newPage();
  await desk.goto(`/cohorts/${cohortId}`);
  const commonest = desk.getByRole('list', { name: 'Commonest mistakes' });
  await expect(commonest.getByRole('listitem')).toContainText([
    `${headlines['no-write-back']}1 of 1`,
    `${headlines['ack-before-save']}0 of 1`,
  ]);
  await commonest.scrollIntoViewIfNeeded();
  await takeScreenshots(desk, 'quorum-register-commonest', expectAccessible);

  await workbench.judge(solution.source, 'passed');
  await expect(workbench.verdict).toContainText('You beat 2 mistakes');
});

test('a subtle bug earns all but the last share, and the instructor hears of a verdict that was scored strictly', async ({
  signedIn: page,
  account,
  other: instructor,
  anotherBrowser,
  database,
  installation,
}) => {
  const cohortId = await makeCohort(database, instructor, account);
  await database.assignment.create({ data: { cohortId, kata, title: 'Register', points: 12, partial: true } });
  const workbench = new Workbench(page);
  await workbench.open(`/katas/${kata}?language=typescript`, 'timed');
  const failed = await workbench.judge(mutants.find(({ name }) => name === 'lone-node-waits')!.source, 'failed');
  await expect(failed).toContainText('it counts 5 of 6 stages, up to “Nodes that stay down”.');
  await expect(page.getByText('10 of 12 points').first()).toBeAttached();
  await takeScreenshots(page, 'quorum-register-shares', expectAccessible);

  const { attemptId, source, verdict } = await database.submission.findFirstOrThrow({
    where: { accountId: account.id },
  });
  const strict = JSON.stringify(verdict, (key, value: unknown) => (key === 'earns' ? undefined : value));
  const older = { accountId: account.id, kata, attemptId, source, language: 'typescript', state: 'done' } as const;
  await database.submission.create({ data: { ...older, verdict: JSON.parse(strict) as object } });
  const office = await anotherBrowser();
  await signIn(office, installation, instructor);
  const desk = await office.newPage();
  await desk.goto(`/cohorts/${cohortId}/assignments/${kata}`);
  await expect(desk.getByRole('main')).toContainText('This assignment has two kinds of verdict.');
  await takeScreenshots(desk, 'quorum-register-mixed-verdicts');
});

test('a learner whose nodes flood the network is told of the judge’s budget, not of memory', async ({
  signedIn: page,
  account,
  database,
}) => {
  const flooding = `export class Node {
  constructor(environment) {
    for (let one = 0; ; one++) environment.send(environment.id, String(one).padEnd(200_000));
  }
  read() {}
  write() {}
  receive() {}
}`;
  const workbench = new Workbench(page);
  await someAttempt(database, account.id, { kata });
  await workbench.open(`/katas/${kata}?language=javascript`);
  const verdict = await workbench.judge(flooding, 'exhausted');
  await expect(verdict.getByRole('heading', { level: 2 })).toHaveText('Too much to record');
  await expect(verdict).toContainText('The judge has 256 MiB for an execution’s events');
  await takeScreenshots(page, 'quorum-register-flood');
});
