import { dayMs, minuteMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import type { TestAccount } from './harness/data/account.ts';
import { passedVerdict } from './harness/data/stored-work.ts';
import { expect, test } from './harness/test.ts';

const kata = 'logical-clocks';
const failed = {
  ...internalErrorVerdict({ id: '', kata }),
  kind: 'crashed',
  error: 'TypeError: x is undefined',
} as Verdict;

interface AttemptPlan {
  number: number;
  mode: 'practice' | 'timed' | 'from_memory';
  daysAgo: number;
  minutes: number;
  verdict: Verdict;
}

/** Stores an ended attempt with one submission. */
async function storeAttempt(
  database: PrismaClient,
  { id: accountId }: TestAccount,
  plan: AttemptPlan,
): Promise<string> {
  const { number, mode, daysAgo, minutes, verdict } = plan;
  const startedAt = new Date(Date.now() - daysAgo * dayMs);
  const at = new Date(startedAt.getTime() + minutes * minuteMs);
  const clock =
    mode === 'practice' ? {} : { limitSeconds: 1200, deadlineAt: new Date(startedAt.getTime() + 20 * minuteMs) };
  const times = { startedAt, endedAt: at, end: 'handed_in' as const, ...clock };
  const attempt = await database.attempt.create({
    data: { accountId, kata, mode, number, contentHash: 'abcdef012345', ...times },
  });
  const work = { accountId, kata, attemptId: attempt.id, language: 'typescript', source: new Uint8Array([32]) };
  await database.submission.create({ data: { ...work, createdAt: at, judgedAt: at, state: 'done', verdict } });
  return attempt.id;
}

// standing.database.test.ts checks the same steps, and leading-on.spec.ts shows the first.
test('a learner sees the first requirement fill, from nothing to met, each pass with its evidence @full', async ({
  signedIn: page,
  account,
  database,
}) => {
  const first = page.getByRole('region', { name: /^Logical clocks passed in two attempts/ });
  const reached = page.locator(`[data-kata=${kata}] [data-reached=true]`);

  await test.step('an empty standing says what is missing', async () => {
    await page.goto('/standing');
    await expect(page.getByRole('img', { name: /^0 of 5 requirements met/ })).toBeVisible();
    await expect(first).toContainText('Not yet');
    await expect(first).toContainText('Pass it in two timed attempts, one of them from memory.');
    await takeScreenshots(page, 'standing-empty', expectAccessible);
    expect(await database.attempt.count({ where: { accountId: account.id } })).toBe(0);
  });

  await test.step('practice and overtime are shown and not counted', async () => {
    await storeAttempt(database, account, {
      number: 1,
      mode: 'practice',
      daysAgo: 9,
      minutes: 30,
      verdict: passedVerdict,
    });
    await storeAttempt(database, account, {
      number: 2,
      mode: 'timed',
      daysAgo: 8,
      minutes: 21,
      verdict: passedVerdict,
    });
    await page.reload();
    await expect(first).toContainText('Solved, not yet in time');
    await expect(first.getByRole('link', { name: 'Timed, 20 min' })).toBeVisible();
    await first.getByText('Your work').click();
    await expect(first.getByRole('listitem')).toHaveText([/Attempt 2.*in overtime/, /Attempt 1.*in practice/]);
  });

  await test.step('one timed pass meets half of the requirement', async () => {
    await storeAttempt(database, account, {
      number: 3,
      mode: 'timed',
      daysAgo: 7,
      minutes: 15.8,
      verdict: passedVerdict,
    });
    await storeAttempt(database, account, { number: 4, mode: 'timed', daysAgo: 6, minutes: 19.2, verdict: failed });
    await page.reload();
    await expect(first).toContainText('1 of 2');
    await expect(first).toContainText('Pass it once more, from memory.');
  });

  await test.step('a pass from memory completes it, and both passes link to their attempts', async () => {
    const attempt = await storeAttempt(database, account, {
      number: 5,
      mode: 'from_memory',
      daysAgo: 5,
      minutes: 12.5,
      verdict: passedVerdict,
    });
    await page.reload();
    await expect(page.getByRole('img', { name: /^1 of 5 requirements met/ })).toBeVisible();
    await expect(page.getByRole('region', { name: 'What to repeat' })).toContainText('Lamport and vector clocks');
    await first.getByText('Your work').click();
    const line = first.getByRole('listitem').first();
    await expect(line).toContainText('Attempt 5: from memory, TypeScript, within the limit');
    await expect(line.getByRole('link')).toHaveAttribute('href', `/attempts/${attempt}`);
    await takeScreenshots(page, 'standing', expectAccessible, { thorough: true });
  });

  await test.step('home shows the kata’s marks and the same standing, by the keyboard', async () => {
    await page.keyboard.press('g');
    await page.keyboard.press('k');
    await expect(page).toHaveURL('/katas');
    await expect(reached).toHaveText([/^Solved/, /^In time/, /^From memory/]);
    await expect(page.getByRole('main')).toContainText('1 of 5 requirements met');
    await takeScreenshots(page, 'home-standing', expectAccessible);
    await page.keyboard.press('g');
    await page.keyboard.press('p');
    await expect(page).toHaveURL('/standing');
  });

  await test.step('Help, in the account menu, opens the manual', async () => {
    await page.getByRole('button', { name: /account menu/ }).click();
    await page.getByRole('link', { name: 'Help' }).click();
    await expect(page.getByRole('heading', { name: 'The completion standard' })).toBeVisible();
    await takeScreenshots(page, 'help', expectAccessible);
  });
});
