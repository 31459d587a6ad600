/** A learner's and an instructor's ways through the site, in Python. Other tests take each step in TypeScript. @slow */
import type { Page } from '@playwright/test';
import { mutantOf } from '#content/testing/mutants.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { argument, meetAllButOnePass } from './harness/data/completion.ts';
import { correctElection } from './harness/data/sources.ts';
import { expectNoJavaScript, readKataFile, type Walk, walkEveryMode } from './harness/language-walk.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const katas: Walk[] = [
  {
    kata: 'logical-clocks',
    minutes: 20,
    solution: 'lists-and-sets.py',
    told: 'concurrent_pairs',
    signed: 'local_event',
  },
  { kata: 'raft-election', minutes: 60, solution: 'figure-two.py', told: 'voted_for', signed: 'voted_for' },
  {
    kata: 'idempotent-payments',
    minutes: 30,
    solution: 'claim-or-refuse.py',
    told: 'handle_payment',
    signed: 'handle_payment',
  },
  {
    kata: 'election-on-etcd',
    minutes: 30,
    solution: 'session-task.py',
    told: 'lease_keep_alive',
    signed: 'election_on_etcd',
  },
  {
    kata: 'election-on-zookeeper',
    minutes: 30,
    solution: 'async-listener.py',
    told: 'get_children',
    signed: 'election_on_zookeeper',
  },
  {
    kata: 'payments-on-redis',
    minutes: 30,
    solution: 'claim-or-withdraw.py',
    told: 'handle_payment',
    signed: 'payments_on_redis',
  },
  {
    kata: 'payments-on-dynamodb',
    minutes: 30,
    solution: 'claim-or-withdraw.py',
    told: 'handle_payment',
    signed: 'payments_on_dynamodb',
  },
];

const solutionOf = (kata: string): string =>
  readKataFile(kata, `solutions/${katas.find((one) => one.kata === kata)!.solution}`);

for (const walk of katas)
  test(`a learner takes ${walk.kata} in Python in every mode @full`, ({ signedIn, account, database }) =>
    walkEveryMode(walk, signedIn, account, database));

test('a learner mends payments in Python: a forgotten await, its replay and a thirtieth line @full', async ({
  signedIn: page,
}) => {
  const kata = 'idempotent-payments';
  const workbench = new Workbench(page);
  const { keyboard } = page;
  const replay = workbench.verdict.locator('[data-replay=replayed]');
  const answer = replay.getByRole('heading', { level: 2 });
  await workbench.open(`/katas/${kata}?language=python`);

  await test.step('the verdict points to the missing await', async () => {
    const verdict = await workbench.judge((await mutantOf(kata, 'update-without-await')).source, 'failed');
    await expect(verdict.getByRole('list', { name: 'Notes on your code' })).toContainText('await');
    await expectNoJavaScript(verdict);
    await takeScreenshots(page, 'python-remark', expectAccessible);
    await verdict
      .getByRole('link', { name: /^Step through/ })
      .first()
      .click();
    await expect(page.getByRole('slider')).toBeVisible();
    await expectNoJavaScript(page.locator('body'));
    await takeScreenshots(page, 'python-payments-execution');
    await keyboard.press('Escape');
  });

  await test.step('the replay tells unchanged code from an error and from a fix', async () => {
    await keyboard.press("Control+'");
    await expect(answer).toHaveText('It still breaks');
    await expectNoJavaScript(replay);
    await workbench.paste(solutionOf(kata).replace('import (', 'import (\n    Missing,'));
    await keyboard.press("Control+'");
    await expect(workbench.verdict.getByRole('tabpanel')).toContainText('Missing');
    await takeScreenshots(page, 'python-replay-error');
    await workbench.paste(readKataFile(kata, 'solutions/waits-with-asyncio.py'));
    await keyboard.press("Control+'");
    await expect(answer).toHaveText('It no longer breaks here');
    await expectNoJavaScript(replay);
    await takeScreenshots(page, 'python-replay');
  });

  await test.step('the editor and the judge count the same lines', async () => {
    const lines = workbench.editor.locator('[data-lines]');
    const { source } = await mutantOf(kata, 'thirty-lines-of-python');
    const verdict = await workbench.judge(source, 'failed');
    await expect(lines).toHaveText('30 of 29 lines');
    await expect(verdict).toContainText(/handle_payment is not within its line limit.*30 lines/);
    await expectNoJavaScript(verdict);
    await takeScreenshots(page, 'python-thirty-lines');
    await workbench.judge(source.replace('; d = 4', ''), 'passed');
    await expect(lines).toHaveText('29 of 29 lines');
  });
});

test('Progress leads a learner who met the standard to Python, and on to Fluent @full', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  const fluent = page.getByRole('region', { name: 'Fluent' });
  const pass = async (kata: string) => {
    await expect(workbench.choice('Python')).toBeChecked();
    await expect(workbench.choice(/^Timed/)).toBeChecked();
    await workbench.begin('timed');
    await workbench.judge(solutionOf(kata), 'passed');
    if (kata === 'idempotent-payments') {
      await workbench.editor.getByRole('button', { name: 'Argument' }).click();
      await workbench.editor.getByRole('textbox', { name: /Argument/ }).fill(argument);
    }
    await workbench.endPassed();
    await takeScreenshots(page, `python-${kata}-passed`);
  };
  await meetAllButOnePass(database, account);
  await page.goto('/katas/logical-clocks?start=timed&language=python');
  await pass('logical-clocks');

  for (const kata of ['raft-election', 'idempotent-payments']) {
    await page.goto('/standing');
    await takeScreenshots(page, 'python-repeat');
    await fluent.locator(`[data-kata=${kata}]`).getByRole('link', { name: 'in Python' }).click();
    await expect(page).toHaveURL(new RegExp(`/katas/${kata}`));
    await pass(kata);
  }
  await page.goto('/standing');
  await expect(fluent).toContainText('You are Fluent');
  await takeScreenshots(page, 'python-fluent');
});

test('an instructor reads a learner’s Python in Python’s words, and beside their TypeScript @full', async ({
  signedIn: page,
  anotherBrowser,
  installation,
  account,
  other,
  database,
}) => {
  const kata = 'raft-election';
  const workbench = new Workbench(page);
  const cohort = `/cohorts/${await makeCohort(database, other, account)}`;
  const { source, killedBy } = await mutantOf(kata, 'saved-vote-or-none');
  await workbench.open(`/katas/${kata}`);
  await workbench.judge(`${correctElection}\nthrow new Error('not yet');\n`, 'crashed');
  await workbench.choose('python');
  await expect(workbench.text).toContainText('raft_election');
  const judged = { where: { accountId: account.id, state: 'done' as const }, orderBy: { createdAt: 'asc' as const } };
  for (const count of [2, 3, 4, 5]) {
    await workbench.judge(`${source}# Submission ${count}.\n`, 'failed');
    await expect.poll(() => database.submission.count(judged)).toBe(count);
  }

  const context = await anotherBrowser();
  await signIn(context, installation, other);
  const teacher = await context.newPage();
  const main = teacher.getByRole('main');
  const look = async (name: string, path: string, text: string) => {
    await teacher.goto(path);
    await expect(main).toContainText(text);
    await expectNoJavaScript(main);
    await takeScreenshots(teacher, `python-${name}`, expectAccessible);
  };
  await look('board', cohort, '4 tries, same rule');
  await look('learner', `${cohort}/learners/${account.id}`, 'runtime error');
  await look('rule', `${cohort}/rules/${kata}/${killedBy}`, 'A vote is forgotten');
  await look('unbroken-rule', `${cohort}/rules/${kata}/saved-vote-is-of-saved-term`, 'voted_for');
  await look('class', `${cohort}/rules/${kata}/${killedBy}/class`, 'Raft');

  const [before, after] = await database.submission.findMany(judged);
  await teacher.goto(`/submissions/${before!.id}/compare/${after!.id}`);
  await expect(main).toContainText('TypeScript, Runtime error');
  await expect(teacher.locator('.editor.original')).toHaveAttribute('data-mode-id', /^typescript/);
  await expect(teacher.locator('.editor.modified')).toHaveAttribute('data-mode-id', /^python/);
  await takeScreenshots(teacher, 'python-compare');
  await removeCohorts(database);
});

/** Times the next verdict, in ms from the last key. The page does it, because a test polls only once a second. */
const timeNextVerdict = (page: Page) =>
  page.evaluateHandle(() => {
    const shown = () => document.querySelector('[data-verdict]');
    const earlier = shown();
    let pressedAt = NaN;
    addEventListener('keydown', ({ timeStamp }) => (pressedAt = timeStamp), { capture: true });
    const { promise, resolve } = Promise.withResolvers<number>();
    new MutationObserver(() => {
      if (shown() !== null && shown() !== earlier) resolve(performance.now() - pressedAt);
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
    return { promise };
  });

test.describe('the editor with its Python checker', () => {
  test.use({ languageService: true });

  test('each Python solution of Raft passes, and the log says how long its verdict took @full', async ({
    signedIn: page,
  }) => {
    const workbench = new Workbench(page);
    await workbench.open('/katas/raft-election?language=python');
    // The first may have to start the judge's interpreter, so it comes once more at the end.
    for (const file of ['figure-two.py', 'deadlines.py', 'role-classes.py', 'figure-two.py']) {
      await workbench.paste(readKataFile('raft-election', `solutions/${file}`));
      await workbench.expectSaved('saved');
      await workbench.untilTyped(/^Python ready/);
      const timing = await timeNextVerdict(page);
      await workbench.submit();
      const ms = await timing.evaluate(({ promise }) => promise);
      await workbench.expectVerdict('passed');
      console.log(`${file}: ${Math.round(ms)} ms from Submit to the verdict`);
    }
    await takeScreenshots(page, 'python-editor');
  });
});
