// @slow
import type { Page } from '@playwright/test';
import { twoLeaders, twoLeadersCited } from '#content/katas/raft-election/words/testing/two-leaders.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { cohortName, makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { failedVerdict, verdictShowing } from './harness/data/failed-verdict.ts';
import { correct } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test as base } from './harness/test.ts';

/** `account` learns in the cohort of `other`, whose page is `teacher`. `store` submits in an open, timed attempt. */
const test = base.extend<{ cohort: string; teacher: Page; store(verdict: Verdict): Promise<string> }>({
  cohort: async ({ database, account, other }, provide) => {
    await database.account.update({ where: { id: other.id }, data: { name: 'Grace Hopper' } });
    await provide(await makeCohort(database, other, account));
    await removeCohorts(database);
  },
  teacher: async ({ cohort: _cohort, anotherBrowser, installation, other }, provide) => {
    const context = await anotherBrowser();
    await signIn(context, installation, other);
    await provide(await context.newPage());
  },
  store: ({ database, account: { id: accountId } }, provide) =>
    provide(async (verdict) => {
      const { kata } = verdict;
      const clock = { startedAt: new Date(), limitSeconds: 1200, deadlineAt: new Date(Date.now() + 1_200_000) };
      const { id: attemptId } =
        (await database.attempt.findFirst({ where: { accountId, kata } })) ??
        (await someAttempt(database, accountId, { kata, mode: 'timed', ...clock }));
      const code = { kata, language: 'typescript', source: Buffer.from(correct) };
      return (await database.submission.create({ data: { accountId, attemptId, ...code, state: 'done', verdict } })).id;
    }),
});

const line = 30;
const blaming = { ...failedVerdict, violations: [{ ...failedVerdict.violations[0]!, line }] };
const field = (page: Page, name: string) => page.getByRole('textbox', { name });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function send(page: Page, name: string, text: string): Promise<void> {
  await expect(field(page, name)).toBeFocused();
  await page.keyboard.insertText(text);
  await page.keyboard.press('Control+Enter');
}

// course-term.spec.ts asks and answers too.
test('a learner asks from a verdict by keyboard, and reads the answer without leaving the attempt @full', async ({
  signedIn: page,
  teacher,
  store,
  account,
  database,
}) => {
  const id = await store(blaming);
  await page.goto('/katas/logical-clocks');
  await new Workbench(page).untilReady();
  await button(page, 'Ask for help').click();
  await page.route('**/katas/logical-clocks', (route) => route.abort(), { times: 1 });
  await send(page, 'Your question', 'Why does `vector[1]` stay 0? <b>I merge it</b> here.');
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('Couldn’t reach the server');
  await page.keyboard.press('Escape');
  await expect(button(page, `Ask about line ${line}`)).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await expect(field(page, 'Your question')).toHaveValue(/^Why does/);
  await takeScreenshots(page, 'ask-in-attempt');
  await page.keyboard.press('Control+Enter');
  const name = `Conversation on line ${line - 1}`;
  await expect(page.getByRole('article', { name })).toContainText('Waiting for an answer');
  await page.keyboard.press('Escape');
  await expect(button(page, 'Ask for help')).toBeFocused();

  await teacher.goto(`/submissions/${id}?line=${line - 1}`);
  await expect(teacher.getByRole('article', { name })).toContainText('<b>I merge it</b>');
  await send(teacher, 'Your answer', 'A receive is an event too. What follows the merge?');
  await expect(teacher.getByRole('article', { name })).toContainText('Answered');
  await takeScreenshots(teacher, 'answer-at-line', expectAccessible);

  await expect(page.getByText('Grace Hopper answered you')).toBeVisible();
  await takeScreenshots(page, 'answer-in-attempt');
  await page.getByRole('link', { name: 'Read answer' }).click();
  await expect(page.getByRole('article', { name })).toContainText('A receive is an event too.');
  await expect(page.getByText('Grace Hopper answered you')).toHaveCount(0);
  expect(await database.submission.count({ where: { accountId: account.id } }), 'Ctrl ↵ submitted no code').toBe(1);
});

test('a question on an event reaches the instructor there, and its answer waits at home @full', async ({
  signedIn: page,
  teacher,
  store,
  cohort,
  account,
}) => {
  test.slow();
  const verdict = verdictShowing('raft-election', twoLeaders, twoLeadersCited);
  const id = await store(verdict);
  const thread = (at: Page) => at.getByRole('article', { name: 'Conversation on an event' });
  const current = (at: Page) => at.locator('li[aria-current=step]');
  await page.goto('/katas/raft-election');
  await new Workbench(page).untilReady();
  await page.getByRole('link', { name: 'Step through' }).click();
  await expect(button(page, 'Ask about this event')).toBeVisible();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('n');
  await expect(field(page, 'Your question')).toBeFocused();
  await takeScreenshots(page, 'ask-at-step', expectAccessible);
  await send(page, 'Your question', 'Why does node 1 vote again? It voted before the crash.');
  await expect(thread(page)).toContainText('Waiting for an answer');
  await expect(current(page)).toContainText('with comments');
  await page.keyboard.press('Home');
  await page.getByRole('region', { name: 'Comments', exact: true }).getByRole('button', { name: /^Node/ }).click();
  await field(page, 'Your reply').press('Escape');
  await expect(button(page, 'Ask about this event')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Ask for help')).toBeVisible();

  await teacher.goto(`/cohorts/${cohort}/learners/${account.id}`);
  await takeScreenshots(teacher, 'learner-asks', expectAccessible);
  await teacher.getByRole('link', { name: 'On an event of Raft leader election' }).click();
  await expect(current(teacher)).toContainText('though it had voted for 0');
  await store(verdict);
  await page.reload();
  await send(teacher, 'Your answer', 'Compare its memory with its disk:\n```\nvotedFor: null\n```\nWhen do you save?');
  await expect(thread(teacher)).toContainText('Answered');
  await takeScreenshots(teacher, 'answer-at-step', expectAccessible);

  await test.step('the workbench opens an earlier submission’s answer in place', async () => {
    await page.getByRole('link', { name: 'Read answer' }).click();
    await expect(thread(page)).toContainText('When do you save?');
    await expect(thread(page)).toBeFocused();
    await takeScreenshots(page, 'step-in-dialog', expectAccessible);
    await page.getByRole('link', { name: 'Go to event' }).click();
    await expect(current(page)).toContainText('though it had voted for 0');
    await field(page, 'Your reply').fill('After sending. Is that too late?');
    await button(page, 'Send reply').click();
    await button(teacher, 'Mark as answered').click();
    await expect(thread(page)).toContainText('No longer waiting');
  });

  await test.step('an unasked comment stays at home until it is seen, on a phone too', async () => {
    await page.goto('/standing');
    await teacher.goto(`/submissions/${id}`);
    await button(teacher, 'Comment on line 45').click();
    await send(teacher, 'Your comment', 'Save before you send.');
    await expect(teacher.getByRole('article', { name: 'Conversation on line 45' })).toBeVisible();
    await page.goto('/');
    await takeScreenshots(page, 'home-comment', expectAccessible);
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('link', { name: 'Read comment' }).click();
    await expect(page.getByText('Save before you send.')).toBeInViewport();
    await field(page, 'Your reply').last().fill('Why?');
    await button(page, 'Send reply').last().click();
    await button(page, 'Withdraw question').click();
    await expect(button(page, 'Withdraw question')).toHaveCount(0);
    await page.goBack();
    await expect(page.getByRole('heading', { level: 1 })).toBeAttached();
    await expect(page.getByRole('region', { name: 'New comments' })).toHaveCount(0);
  });
});

test('a learner in two cohorts chooses whom to ask, and no text widens the page @full', async ({
  signedIn: page,
  cohort,
  store,
  account,
  database,
}) => {
  const memberships = {
    create: { accountId: account.id, role: 'learner', sharesSince: new Date(), gradesStaySince: new Date() },
  } as const;
  await database.cohort.create({ data: { name: cohortName, joinCode: 'SECOND', memberships } });
  const id = await store(blaming);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`/submissions/${id}?line=3`);
  await expect(field(page, 'Your question')).toBeFocused();
  await page.getByRole('combobox', { name: 'To the instructors of' }).selectOption(cohort);
  await field(page, 'Your question').fill('W'.repeat(2001));
  await button(page, 'Send question').click();
  await expect(page.getByRole('region', { name: 'Source' }).getByRole('alert')).toContainText('2,000 characters');
  await field(page, 'Your question').fill(`${'W'.repeat(200)} \u202e \`${'x'.repeat(200)}\``);
  await button(page, 'Send question').dblclick();
  await expect(page.getByRole('article', { name: 'Conversation on line 3' })).toContainText('⟨U+202E⟩');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  expect(await database.comment.count({ where: { conversation: { cohortId: cohort } } })).toBe(1);
});
