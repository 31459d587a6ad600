// @slow
import type { Violation } from '#contract/verdict/verdict.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { failedVerdict } from './harness/data/failed-verdict.ts';
import { expect, test } from './harness/test.ts';

test.afterEach(({ database }) => removeCohorts(database));

const message = { id: 0, from: 0, to: 1 };
/** Process 1 receives its first event, and its own entry stays 0. */
const violation: Violation = {
  invariant: 'own-entry-counts-events',
  bonus: false,
  message: 'Process 1 had its 1st event, a receive, at tick 1, and its own entry stayed 0.',
  counterexample: {
    seed: 1,
    schedule: [{ kind: 'send' }, { kind: 'deliver' }],
    violatedAt: 1,
    causes: [1],
    shrunkFrom: 30,
    trace: {
      nodes: 2,
      events: [
        { at: 0, node: 0, kind: 'send', message, state: { lamport: 1, vector: [1, 0] } },
        { at: 1, node: 1, kind: 'receive', message, state: { lamport: 2, vector: [1, 0] }, ledger: { vector: [1, 1] } },
      ],
    },
  },
};

test('an instructor shows a rule to the class without names, and the violation comes last', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  const cohort = await makeCohort(database, account, other);
  const theirs = { kata: 'logical-clocks', accountId: other.id };
  const attempt = await database.attempt.create({
    data: { ...theirs, mode: 'practice', number: 1, startedAt: new Date(), contentHash: '' },
  });
  const code = { language: 'typescript', source: Buffer.from('const mine = 1;') };
  const verdict = { kind: 'failed', violations: [violation] };
  const sent = { attemptId: attempt.id, pastedPercent: 94 };
  const { id } = await database.submission.create({ data: { ...theirs, ...code, ...sent, state: 'done', verdict } });

  const rule = `/cohorts/${cohort}/rules/logical-clocks/own-entry-counts-events`;
  await page.goto(rule);
  await expect(page.getByRole('link', { name: other.name })).toHaveAttribute(
    'href',
    `/cohorts/${cohort}/learners/${other.id}`,
  );
  await takeScreenshots(page, 'rule', expectAccessible, { thorough: true });

  await page.keyboard.press('f');
  const stage = page.getByRole('main');
  await expect(stage.getByRole('heading', { name: 'A process’s own entry counts its events' })).toBeVisible();
  await expect(stage).toContainText('Process 0 sends a message to process 1');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowRight');
  await expect(stage).toContainText('Where does this break the rule?');
  await expect(stage.locator('.badge-broken')).toHaveCount(0);
  await page.keyboard.press('ArrowRight');
  await expect(stage).toContainText('its own entry stayed 0');
  await expect(stage.locator('.badge-broken')).toHaveCount(1);
  await expect(page.locator('body')).not.toContainText(other.name);
  await page.keyboard.press('b');
  const blank = page.getByRole('button', { name: 'Show the screen again' });
  await expect(blank).toBeVisible();
  await blank.click();
  await expect(blank).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(rule);

  // The same by its address, in a window that can be resized.
  await page.goto(`${rule}/class`);
  await page.keyboard.press('End');
  await takeScreenshots(page, 'rule-class', expectAccessible);

  const local = { node: 0, kind: 'local', state: { lamport: 1, vector: [1, 0] } } as const;
  const trace = { nodes: 2, events: Array.from({ length: 40 }, (_, at) => ({ ...local, at })) };
  const counterexample = { ...violation.counterexample, violatedAt: 39, causes: [0, 39], trace };
  const tall = { ...failedVerdict, violations: [{ ...violation, counterexample }] };
  await database.submission.update({ where: { id }, data: { verdict: tall } });

  await test.step('a tall diagram keeps its names, its violation and its legend in view', async () => {
    await page.reload();
    await expect(async () => {
      await page.keyboard.press('End');
      await expect(stage.locator('.badge-broken')).toBeInViewport({ timeout: 1000 });
    }).toPass();
    for (const part of ['.st-heads text', '[data-sign]'])
      await expect(stage.locator(part).last()).toBeInViewport({ ratio: 0.9 });
  });

  await test.step('a verdict’s diagram opens at the violation, and a cited number leads to its event', async () => {
    await page.goto(`/submissions/${id}`);
    const first = page.locator('.target[data-event="0"]');
    const last = page.locator('.target[data-event="39"]');
    for (const part of [last, page.locator('.st-heads text').last()]) await expect(part).toBeInViewport();
    await expect(first).not.toBeInViewport();
    await page.getByRole('img', { name: 'Cause 1' }).hover();
    await expect(first).toBeInViewport();
  });

  await test.step('a printed submission names its learner and gives the whole date', async () => {
    await page.emulateMedia({ media: 'print' });
    const facts = page.locator('.facts');
    await expect(facts.getByText(other.name)).toBeVisible();
    await expect(facts).toContainText('Pasted: 94%');
    const printed = facts.locator('[data-whole]').evaluate((time) => getComputedStyle(time, '::after').content);
    expect(await printed).toMatch(/^"\d+ \w+ \d{4}, \d\d:\d\d"$/);
  });
});
