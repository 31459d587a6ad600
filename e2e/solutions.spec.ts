import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { newestOf } from './harness/data/attempts.ts';
import { correct, mutant } from './harness/data/sources.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const path = '/katas/logical-clocks/passed';
/** From a solution that the learner in this test does not submit, and from its sentence. */
const [code, sentence] = ['private advance(lamport', 'Each event builds a new vector'];

test('the kata’s solutions are refused before a pass and during timed and from-memory attempts', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  const main = page.getByRole('main');
  /** Asks the server itself, as a page and as the data of a navigation. */
  const expectServed = async (served: boolean) => {
    for (const headers of [{}, { rsc: '1' }] as Record<string, string>[]) {
      const text = await (await page.request.get(`${path}?solution=immutable-values&whole=1`, { headers })).text();
      const found = [text.includes(code), text.includes(sentence)];
      expect(found, `Solutions are ${served ? 'served' : 'refused'}`).toEqual([served, served]);
    }
  };
  const giveUp = async () => {
    await page.getByRole('banner').getByRole('button', { name: 'Give up' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Give up' }).click();
    await expect(workbench.start).toContainText('You gave up');
  };

  await test.step('solutions stay closed before any work, after a failure and after a given-up pass', async () => {
    await page.goto(path);
    await expect(main).toContainText('Solutions open after a pass');
    await takeScreenshots(page, 'solutions-not-passed', expectAccessible);
    await expectServed(false);
    await workbench.open('/katas/logical-clocks', 'timed');
    await workbench.judge(correct, 'passed');
    await workbench.judge(mutant('receive-does-not-tick.ts').source, 'failed');
    await expect(workbench.verdict).toContainText('The submission below didn’t pass, but your pass stands.');
    await takeScreenshots(page, 'passed-then-failed', expectAccessible);
    await expectServed(false);
    // Released versions let a learner give up after a pass.
    const { id } = await newestOf(database, account);
    await database.attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'abandoned' } });
    await page.reload();
    await expect(workbench.start).toContainText('Its pass doesn’t count.');
    await expectServed(false);
  });

  await test.step('a pass opens them beside the learner’s code, which stays text', async () => {
    await workbench.begin('practice');
    await workbench.judge(`// </code><img src=x onerror=alert(1)>\n${correct}`, 'passed');
    await workbench.endPassed();
    await expectServed(true);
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
    await expect(workbench.start.getByRole('link', { name: 'Write the explanation' })).toBeVisible();
    await takeScreenshots(page, 'start-leads-on', expectAccessible);
    await workbench.begin('timed');
    await expectServed(false);
    await page.goBack();
    await expect(main).toContainText('Your timed attempt at Lamport and vector clocks is still open.');
    await takeScreenshots(page, 'solutions-attempt-open', expectAccessible);
    await main.getByRole('link', { name: 'Continue attempt' }).click();
    await workbench.untilReady();
    await giveUp();
    await workbench.begin('from-memory');
    await expectServed(false);
    await giveUp();
    await expectServed(true);
  });
});
