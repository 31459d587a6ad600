import type { Page } from '@playwright/test';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { failedVerdict } from './harness/data/failed-verdict.ts';
import { correct } from './harness/data/sources.ts';
import { onTheClock, passedVerdict, storeEnd, storeJudged } from './harness/data/stored-work.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const path = '/katas/logical-clocks/passed';
/** From a solution that the learner in these tests does not submit, and from its sentence. */
const code = 'private advance(lamport';
const sentence = 'Each event builds a new vector';

/** Asks the server itself, as a page and as the data of a navigation. */
async function expectServed({ request }: Page, served: boolean, query = ''): Promise<void> {
  for (const headers of [{}, { rsc: '1' }] as Record<string, string>[]) {
    const text = await (await request.get(`${path}?solution=immutable-values&whole=1${query}`, { headers })).text();
    const found = [text.includes(code), text.includes(sentence)];
    expect(found, `Solutions are ${served ? 'served' : 'refused'}`).toEqual([served, served]);
  }
}

test('the kata’s solutions need a pass or a request, and are refused during timed and from-memory attempts', async ({
  signedIn: page,
  account,
  database,
}) => {
  await expectServed(page, false);
  await expectServed(page, true, '&solutions=show');
  const givenUp = await someAttempt(database, account.id, onTheClock());
  await storeJudged(database, givenUp, passedVerdict);
  await expectServed(page, false);
  await storeEnd(database, givenUp, 'abandoned');
  await expectServed(page, false);

  const passed = await someAttempt(database, account.id);
  await storeJudged(database, passed, passedVerdict);
  await storeEnd(database, passed, 'handed_in');
  for (const mode of ['timed', 'from_memory'] as const) {
    const running = await someAttempt(database, account.id, { ...onTheClock(), mode });
    await expectServed(page, false, '&solutions=show');
    await storeEnd(database, running, 'abandoned');
  }
  await expectServed(page, true);
});

test('a learner reads the solutions after a pass, and is told whenever they are closed @slow', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  const main = page.getByRole('main');

  await test.step('a pass outlasts a failure, but not giving up', async () => {
    const attempt = await someAttempt(database, account.id, onTheClock());
    for (const verdict of [passedVerdict, failedVerdict]) await storeJudged(database, attempt, verdict);
    await workbench.open();
    await expect(workbench.verdict).toContainText('The submission below didn’t pass, but your pass stands.');
    await takeScreenshots(page, 'passed-then-failed', expectAccessible);
    // Released versions let a learner give up after a pass.
    await storeEnd(database, attempt, 'abandoned');
    await page.reload();
    await expect(workbench.start).toContainText('Submit it again to solve the kata.');
    await page.goto(path);
    await expect(main).toContainText('See the solutions?');
    await takeScreenshots(page, 'solutions-not-passed', expectAccessible);
    await main.getByRole('link', { name: 'Show solutions' }).click();
    await main.getByRole('link', { name: /^Nothing changes in place/ }).click();
    await expect(main).toContainText(sentence);
  });

  await test.step('a pass opens them beside the learner’s code, which stays text', async () => {
    const attempt = await someAttempt(database, account.id, { startedAt: new Date() });
    await storeJudged(database, attempt, passedVerdict, `// </code><img src=x onerror=alert(1)>\n${correct}`);
    await workbench.open();
    await workbench.endPassed();
    await expect(main.locator('.hljs-keyword').first()).toBeVisible();
    await page.keyboard.press(']');
    await expect(main).toContainText(sentence);
    await expect(main.locator('mark').filter({ hasText: code })).toBeVisible();
    await takeScreenshots(page, 'solutions', expectAccessible, { thorough: true });
    await main.getByRole('link', { name: 'Compare the whole files' }).click();
    await expect(main.getByRole('figure', { name: /^Yours/ })).toContainText('// </code><img src=x onerror=alert(1)>');
    await takeScreenshots(page, 'solutions-whole', expectAccessible);
  });

  await test.step('the clock closes them again, also for the Back button', async () => {
    await main.getByRole('link', { name: 'Back to the kata' }).click();
    await expect(workbench.start.getByRole('link', { name: 'Write your sentence' })).toBeVisible();
    await takeScreenshots(page, 'start-leads-on', expectAccessible);
    await workbench.begin('timed');
    await page.goBack();
    await expect(main).toContainText('Your timed attempt at Lamport and vector clocks is still open.');
    await takeScreenshots(page, 'solutions-attempt-open', expectAccessible);
    await main.getByRole('link', { name: 'Continue attempt' }).click();
    await workbench.untilReady();
  });
});
