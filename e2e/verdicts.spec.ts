import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { isFull, sample } from '#contract/testing/depth.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { atLoad, correct, inLocalEvent, mutant } from './harness/data/sources.ts';
import { passedVerdict, storeJudged } from './harness/data/stored-work.ts';
import { readKataFile } from './harness/language-walk.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const exhausted = {
  'an endless loop while it is loaded ran too long': {
    source: atLoad('for (;;);'),
    heading: 'Ran too long',
    says: 'Your code used all 5,000 ms of CPU time.',
  },
  'a list that only grows used too much memory': {
    source: inLocalEvent('for (const kept = []; ; kept.push(new Array(1e5).fill(kept.length)));').source,
    heading: 'Used too much memory',
    says: 'Your code used more than 256 MiB of memory.',
  },
};

const rejected = {
  'an import is not accepted': {
    source: `import { readFileSync } from 'node:fs';\n${atLoad('readFileSync(import.meta.url);')}`,
    says: /node:fs.*Nothing was judged\.On line 1\b/s,
  },
  'a solution without one of the exports is told which': {
    source: correct.replace('export function verify', 'function verify'),
    says: /verify.*Nothing was judged\./s,
  },
  'as many exclamation marks as are read have nothing after them': {
    source: '!'.repeat(65_536),
    says: /[^.]\. Nothing was judged\.On line 1\b/,
  },
  'a picture is no source': {
    source: readFileSync(join(import.meta.dirname, '../public/apple-touch-icon.png'), 'latin1'),
    says: 'Nothing was judged.',
  },
};

const oversized = {
  wide: `// ${'x'.repeat(64_997)}\n${correct}`,
  long: '// line after line\n'.repeat(16_000) + correct,
};

test('a learner sees why code was rejected, threw or hit a limit, and the next solution passes @slow', async ({
  workbench,
}) => {
  const step = (title: string, act: () => Promise<void>) =>
    test.step(title, async () => {
      await act();
      if (isFull) await expectNextPasses(workbench);
    });

  for (const [shape, source] of sample(Object.entries(oversized), ['wide'], ([shape]) => shape))
    await step(`code that is too ${shape} is not submitted, and stays in the editor`, async () => {
      await workbench.paste(source);
      await workbench.submit();
      await expect(workbench.verdict).toContainText(
        'Your code is over the 64 KiB limit and wasn’t submitted. It’s still in the editor.',
      );
    });

  const typical = ['an import is not accepted', 'a picture is no source'];
  for (const [title, { source, says }] of sample(Object.entries(rejected), typical, ([title]) => title))
    await step(title, async () => {
      const verdict = await workbench.judge(source, 'rejected');
      await expect(verdict.getByRole('heading', { level: 2 })).toHaveText('Not accepted');
      await expect(verdict).toContainText(says);
    });

  await step('a thrown error appears as text, with a link to its line in the source', async () => {
    const thrown = `throw new TypeError('<b>no</b> \\u202Estamp');`;
    const { source, line } = inLocalEvent(thrown);
    const verdict = await workbench.judge(source, 'crashed');
    await expect(verdict.getByRole('heading', { level: 2 })).toHaveText('Runtime error');
    await expect(verdict).toContainText('TypeError: <b>no</b> ');
    await expect(verdict).not.toContainText('\u202e');
    await expect(verdict.locator('b', { hasText: /^no$/ })).toHaveCount(0);
    await verdict.getByRole('button', { name: `line ${line}` }).click();
    await workbench.expectCaret(line, `    ${thrown}`.length + 1);
    await takeScreenshots(workbench.page, 'workbench-crashed', expectAccessible);
  });

  await step('a syntax error links to its line too, even after edits', async () => {
    const { source, line } = inLocalEvent('const = 1;');
    const verdict = await workbench.judge(source, 'rejected');
    await expect(verdict).toContainText(`On line ${line}, column`);
    await workbench.page.keyboard.press('Control+2');
    await workbench.page.keyboard.press('Control+Home');
    await workbench.page.keyboard.press('Enter');
    await expect(verdict).toContainText(`On line ${line + 1}, column`);
    await expect(verdict).toContainText(`line ${line} when it was judged`);
  });

  // The judge's tests try the time limit, and app/_ui/verdict/words.test.ts its words.
  const cases = sample(Object.entries(exhausted), ['a list that only grows used too much memory'], ([title]) => title);
  for (const [title, { source, heading, says }] of cases)
    await step(title, async () => {
      const verdict = await workbench.judge(source, 'exhausted');
      await expect(verdict.getByRole('heading', { level: 2 })).toHaveText(heading);
      await expect(verdict).toContainText(says);
    });

  await test.step('a correct solution passes, although it has a type error', async () => {
    const { page } = workbench;
    const verdict = await workbench.judge(atLoad("const wrong: number = 'a word';"), 'passed');
    await expect(verdict.getByRole('heading', { name: 'Passed' })).toBeVisible();
    await expect(verdict).toContainText(/\d\d rules passed in 400 executions, \d\d,\d{3} events\./);
    await expect(verdict).toContainText(/in \d+\.\d\d s at /);
    await expect(page).toHaveTitle('Passed · Lamport and vector clocks · Quorum Dojo');
    await expect(page.locator('#__next-route-announcer__'), 'The title is not read out over the verdict').toBeEmpty();
    await verdict.getByText('Details', { exact: true }).click();
    await expect(verdict.getByRole('term').filter({ hasText: 'Seed' })).toBeVisible();
    await takeScreenshots(page, 'workbench-passed', expectAccessible);
  });
});

// The last test also breaks a rule, and the judge’s tests repeat a seed.
test('a mutant breaks its rule, the same source gets the same seed, and the repair passes @full', async ({
  workbench,
}) => {
  const { source, killedBy } = mutant('receive-does-not-tick.ts');
  const { headline, explanation } = (await findShippedRule('logical-clocks', killedBy))!;
  const seedOfVerdict = async () => {
    const verdict = await workbench.judge(source, 'failed');
    await expect(verdict.getByRole('heading', { level: 3 }).first()).toHaveText(headline!);
    await expect(verdict.getByRole('article')).toContainText(`Why it matters. ${explanation.replaceAll('`', '')}`);
    const seed = verdict.locator('div', { has: workbench.page.locator('dt', { hasText: 'Seed' }) }).last();
    await expect(seed).toBeHidden();
    return seed.textContent();
  };
  const seed = await seedOfVerdict();
  expect(seed).toMatch(/^Seed\d+$/);
  await expectNextPasses(workbench);
  await expect(workbench.page.locator('[data-announced]')).toHaveText('Passed.');
  expect(await seedOfVerdict()).toBe(seed);
  await takeScreenshots(workbench.page, 'workbench-failed', expectAccessible, { thorough: true });

  await test.step('the submission’s page has its own title, and prints all rules and the source alone', async () => {
    const { page } = workbench;
    await workbench.verdict.getByRole('tab', { name: /Submissions/ }).click();
    await expect(workbench.verdict.getByRole('link', { name: 'view' })).toHaveCount(3);
    await expect(workbench.verdict.getByRole('listitem').first()).toContainText(headline!);
    await workbench.verdict.getByRole('link', { name: 'view' }).first().click();
    await expect(page).toHaveTitle(/^Failed: submission 3 of attempt 1 · Lamport and vector clocks/);
    await page.emulateMedia({ media: 'print' });
    await expect(page.getByText('Both clocks start at zero')).toBeVisible();
    const printed = page.getByRole('region', { name: 'Source' }).locator('.source-box:visible');
    await expect(printed).toContainText(source.trimEnd().split('\n').slice(-3)[0]!.trim());
    expect(await printed.evaluate((box) => box.scrollHeight - box.clientHeight), 'clipped pixels').toBe(0);
    await expect(page.getByRole('navigation')).toHaveCount(0);
    await expect(page.getByRole('link', { name: /Download|Compare|Step through/ })).toHaveCount(0);
    await page.emulateMedia({ media: null });
  });
});

test('a correct Process alone shows as progress in a verdict, the tab and the list', async ({ workbench }) => {
  const { page } = workbench;
  const unwritten = ['simulate', 'concurrentPairs', 'verify'];
  const source = unwritten.reduce(
    (text, name) =>
      `${text.replace(`export function ${name}(`, `function old${name}(`)}
export function ${name}() { throw new Error('${name} is not written yet'); }`,
    correct,
  );
  const stages = workbench.verdict.getByRole('list', { name: 'Stages' });
  await workbench.paste(source);
  await page.keyboard.press("Control+'");
  await workbench.expectRun('ran');
  await expect(stages).toHaveCount(0);

  await workbench.submit();
  const verdict = await workbench.expectVerdict('crashed');
  await expect(verdict.getByRole('heading', { level: 2 })).toHaveText('Steps 1 to 3 passed');
  await expect(stages).toHaveCount(0);
  await expect(page).toHaveTitle(/^Steps 1 to 3 passed · /);
  await expect(workbench.prompt.getByRole('tabpanel')).toContainText('Step 4 of 9');
  await takeScreenshots(page, 'workbench-unfinished', expectAccessible);
  await workbench.verdict.getByRole('tab', { name: /Submissions/ }).click();
  await expect(workbench.verdict.getByRole('listitem')).toHaveText(/^3 of 9 steps passed.*verify are not started/);
});

test('a learner mends one mistake in Raft, and sees the stages rise and the next mistake @full', async ({
  signedIn: page,
}) => {
  const workbench = new Workbench(page);
  await workbench.open('/katas/raft-election', 'timed');
  const countsReplies = readKataFile('raft-election', 'samples/counts-replies.js').replace(
    /this\.env\.disk\.save.*/,
    '',
  );
  const verdict = await workbench.judge(countsReplies, 'failed');
  await expect(verdict.getByRole('heading')).toHaveText([
    '2 of 5 stages passed',
    'Two leaders in one term',
    /^Cause: /,
  ]);
  await expect(verdict.getByRole('link', { name: /^Show hint/ })).toHaveCount(1);
  await takeScreenshots(page, 'workbench-cause', expectAccessible);

  await workbench.judge(countsReplies.replace('this.votes++', 'this.votes = this.voters.add(from).size'), 'failed');
  await expect(page).toHaveTitle(/ left · 3 of 5 stages passed · /);
  await page.reload();
  await expect(verdict.getByRole('list', { name: 'Since the last verdict' })).toContainText(
    /Fixed: .*Now passes: .*network/s,
  );
  await workbench.untilReady();
  await workbench.verdict.getByRole('tab', { name: /Submissions/ }).click();
  await expect(workbench.verdict.getByRole('listitem')).toHaveText([/^3 of 5/, /^2 of 5.*Two leaders in one term/]);
});

test('a learner fails after a pass, and finds both verdicts again @slow', async ({
  signedIn: page,
  account,
  database,
  baseURL,
}) => {
  const elsewhere: string[] = [];
  const complaints: string[] = [];
  page.on('request', (request) => {
    const { origin, protocol } = new URL(request.url());
    if (protocol.startsWith('http') && origin !== baseURL) elsewhere.push(request.url());
  });
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(error.message));
  await storeJudged(database, await someAttempt(database, account.id), passedVerdict);
  const workbench = new Workbench(page);
  await workbench.open();

  const { source, killedBy } = mutant('live-vector-in-stamps.ts');
  await test.step('a mutant fails by the rule that it breaks', async () => {
    const verdict = await workbench.judge(source, 'failed');
    await expect(verdict.getByRole('heading', { level: 2 })).toHaveText('Failed');
    await expect(workbench.prompt.getByRole('heading', { name: 'Your code passed, and now fails' })).toBeVisible();
    await expect(verdict.getByRole('heading', { level: 3 }).first()).toHaveText(/changed/);
    await expect(verdict).toContainText('the same object had changed after its event');
    await expect(verdict.getByRole('img').first()).toBeVisible();
    await expect(page).toHaveTitle('Failed · Lamport and vector clocks · Quorum Dojo');
    const estimated = { accountId: account.id, pastedPercent: { not: null } };
    expect(await database.submission.count({ where: estimated }), 'The worker has estimated the pasting').toBe(1);
  });

  await test.step('a reload keeps the verdict and the source', async () => {
    await page.reload();
    await expect(await workbench.expectVerdict('failed')).toContainText(killedBy);
    await workbench.untilReady();
    await expect(workbench.text).toContainText('Stamps share the live vector');
  });

  await test.step('the first verdict is still there, and the logo leads home', async () => {
    await workbench.verdict.getByRole('tab', { name: /Submissions/ }).click();
    await workbench.verdict.getByRole('link', { name: /^Passed/ }).click();
    await workbench.expectVerdict('passed');
    await page.getByRole('link', { name: 'Quorum Dojo' }).click();
    await expect(page).toHaveTitle('Katas · Quorum Dojo');
    await takeScreenshots(page, 'home', expectAccessible, { bothLooks: true });
  });
  expect(elsewhere).toEqual([]);
  expect(complaints).toEqual([]);
});

async function expectNextPasses(workbench: Workbench): Promise<void> {
  await workbench.judge(correct, 'passed');
}
