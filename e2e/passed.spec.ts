import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { expectPlainWords } from './harness/browser/plainness.ts';
import { brokenRule, failedVerdict } from './harness/data/failed-verdict.ts';
import { passedVerdict, storeJudged } from './harness/data/stored-work.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const mistakes = [
  { invariant: brokenRule, headline: 'A process didn’t count its own event' },
  { invariant: brokenRule, headline: 'The same mistake again' },
  { invariant: 'clock-condition', headline: 'An effect has no later time than its cause' },
];

test('a pass in practice recalls each mistake with its picture, and leads to the next kata', async ({
  signedIn: page,
  account,
  database,
}) => {
  const attempt = await someAttempt(database, account.id);
  for (const [index, mistake] of mistakes.entries()) {
    const violations = [{ ...failedVerdict.violations[0]!, ...mistake }];
    await storeJudged(database, attempt, { ...failedVerdict, violations }, `export const tries = ${index};`);
  }
  await storeJudged(database, attempt, passedVerdict);
  const workbench = new Workbench(page);
  await workbench.open();
  const note = workbench.verdict.locator('[data-result=passed]');
  await expect(note).toContainText(/You solved it\..*You beat 2 mistakes on the way\./);
  await takeScreenshots(page, 'passed-note');

  await note.getByRole('link', { name: 'Look back, and see what comes next' }).click();
  const beaten = page.getByRole('region', { name: 'You beat 2 mistakes on the way' });
  await expect(beaten.getByRole('link')).toHaveText([mistakes[0]!.headline, mistakes[2]!.headline]);
  await expect(beaten.getByRole('img')).toHaveCount(2);
  await expect(page.getByRole('region', { name: 'What’s next' })).toContainText('Next: Causal broadcast');
  await expectPlainWords(page);
  await takeScreenshots(page, 'passed-beaten', expectAccessible, { thorough: true });

  await beaten.getByRole('listitem').first().click();
  await expect(page).toHaveURL(new RegExp(`/executions/${brokenRule}`));
  await expect(page.getByRole('region', { name: mistakes[0]!.headline })).toContainText('its own entry stayed 0');
});
