/** A learner's and an instructor's ways through the site, in Python. Other tests take each step in TypeScript. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { mutantOf } from '../content/testing/mutants.ts';
import type { PrismaClient } from '../prisma/generated/client.ts';
import { signIn, type TestAccount } from './harness/account.ts';
import { newestOf } from './harness/attempts.ts';
import { makeCohort, removeCohorts } from './harness/cohort.ts';
import { argument, meetAllButOnePass } from './harness/completion.ts';
import { expectAccessible, takeScreenshots } from './harness/looks.ts';
import { correctElection } from './harness/sources.ts';
import { expect, test } from './harness/test.ts';
import { passMinutes, tellOf } from './harness/time.ts';
import { Workbench } from './harness/workbench.ts';

const read = (kata: string, file: string): string =>
  readFileSync(join(import.meta.dirname, '../content/katas', kata, file), 'utf8');

/** `told` is a Python name in the prompt, and `signed` is one in the from-memory signatures. */
const katas = [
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
];

const solutionOf = (kata: string): string =>
  read(kata, `solutions/${katas.find((one) => one.kata === kata)!.solution}`);

/** Names in camelCase, and words that mean nothing in Python. */
const javaScript = /\b(?:[a-z]+[A-Z]\w*|null|undefined|arrays?|thr[eo]w[sn]?|Prettier|Node\.js|to export)\b/;

async function expectOnlyPython(shown: Locator): Promise<void> {
  const lines = (await shown.innerText()).split('\n').filter((line) => javaScript.test(line));
  expect.soft(lines, shown.page().url()).toEqual([]);
}

/** Moves the newest attempt past its deadline while its page is open. Returns what the deadline submitted. */
async function runOut(workbench: Workbench, database: PrismaClient, account: TestAccount, minutes: number) {
  await workbench.expectSaved('saved');
  const { id: attemptId } = await newestOf(database, account);
  await passMinutes(database, attemptId, minutes + 1);
  await tellOf(database, attemptId);
  await expect(workbench.page.getByRole('timer')).toContainText('overtime, last draft submitted');
  return database.submission.findFirstOrThrow({ where: { attemptId, by: 'deadline' } });
}

async function reset({ editor, page }: Workbench, beginning: string): Promise<void> {
  await editor.getByRole('button', { name: /^Reset/ }).click();
  await expect(page.getByRole('dialog')).toContainText(`Reset solution.py to the ${beginning}?`);
  await page.getByRole('dialog').getByRole('button', { name: 'Reset', exact: true }).click();
}

for (const { kata, minutes, told, signed } of katas)
  test(`a learner takes ${kata} in Python against the clock, and then from memory @full`, async ({
    signedIn: page,
    context,
    account,
    database,
  }) => {
    const workbench = new Workbench(page);
    const main = page.getByRole('main');
    const solution = solutionOf(kata);
    const draft = async () => {
      const where = { attemptId: (await newestOf(database, account)).id };
      const saved = await database.draft.findFirst({ where, orderBy: { revision: 'desc' } });
      return saved && Buffer.from(saved.source).toString();
    };

    await test.step('a timed attempt opens with Python’s prompt and starter, which a reset brings back', async () => {
      await page.goto(`/katas/${kata}`);
      await workbench.start.getByRole('radio', { name: 'Python' }).check();
      await expect(workbench.start).toContainText(told);
      await main.locator('details').evaluateAll((folds) => folds.forEach((fold) => fold.setAttribute('open', '')));
      await expectOnlyPython(main);
      await workbench.begin('timed');
      await expect(page.getByRole('timer')).toContainText(`left of ${minutes}:00`);
      await workbench.submit();
      await expect(workbench.verdict.locator('[data-verdict]')).toBeVisible();
      await expectOnlyPython(main);
      await takeScreenshots(page, `python-${kata}-starter`);
      await workbench.paste(solution);
      await reset(workbench, 'starter');
      await expect.poll(draft).toBe(read(kata, 'starter.py'));
      await workbench.editor.getByRole('button', { name: 'Undo reset' }).click();
      await expect.poll(draft).toBe(solution);
    });

    const earlier = await test.step('the deadline submits the draft, which downloads as a .py file', async () => {
      const { id, language } = await runOut(workbench, database, account, minutes);
      expect(language).toBe('python');
      await workbench.expectVerdict('passed');
      await page.goto(`/submissions/${id}`);
      await expectOnlyPython(main);
      const saving = page.waitForEvent('download');
      await page.getByRole('link', { name: 'Download source' }).click();
      const file = await saving;
      expect(file.suggestedFilename()).toBe(`${kata}-${id.slice(-8)}.py`);
      expect(readFileSync(await file.path(), 'utf8')).toBe(solution);
      return id;
    });

    await test.step('from memory, the editor has Python’s signatures, and the server sends nothing else', async () => {
      await page.goto(`/katas/${kata}`);
      await expect(workbench.start.getByRole('radio', { name: 'Python' })).toBeChecked();
      await workbench.begin('from-memory');
      await expect(workbench.text).toContainText(signed);
      await expect(workbench.prompt).toContainText('hidden until this attempt ends');
      await expectOnlyPython(main);
      await takeScreenshots(page, `python-${kata}-from-memory`, expectAccessible);
      const secrets = [read(kata, 'api.pyi'), read(kata, 'starter.py'), read(kata, 'hints.md'), solution]
        .flatMap((text) => text.split(/[\n`*"'’<>&{}[\]]/).map((part) => part.trim()))
        .filter((part) => part.length > 40 && !read(kata, 'memory.py').includes(part));
      expect(secrets.length).toBeGreaterThan(20);
      for (const path of [`/katas/${kata}?language=python`, `/katas/${kata}/passed`, `/submissions/${earlier}`]) {
        const sent = await (await context.request.get(path)).text();
        expect
          .soft(
            secrets.filter((secret) => sent.includes(secret)),
            path,
          )
          .toEqual([]);
      }
      expect((await context.request.get(`/submissions/${earlier}/source`)).status()).toBe(404);
    });

    await test.step('paste is off, a reset brings the signatures back, and the deadline submits what was typed', async () => {
      await page.keyboard.press('Control+2');
      await page.keyboard.press('Control+V');
      await expect(workbench.editor.getByText('Pasting is disabled in this attempt.')).toBeVisible();
      await workbench.typeLine('# Begun.');
      await reset(workbench, 'signatures');
      await expect.poll(draft).toBe(read(kata, 'memory.py'));
      await workbench.type(solution);
      await expect.poll(draft).toBe(solution);
      await runOut(workbench, database, account, minutes);
      const verdict = await workbench.expectVerdict('passed');
      if (kata === 'logical-clocks') await expect(verdict).toContainText('covers the clock rules only');
      await expect(workbench.prompt).toContainText(told);
      await expectOnlyPython(workbench.verdict);
    });
  });

test('a learner mends payments in Python: a forgotten await, its replay and a thirtieth line @full', async ({
  signedIn: page,
}) => {
  const kata = 'idempotent-payments';
  const workbench = new Workbench(page);
  const { keyboard } = page;
  const replay = workbench.verdict.locator('[data-run=replayed]');
  const answer = replay.getByRole('heading', { level: 2 });
  await workbench.open(`/katas/${kata}?language=python`);

  await test.step('the verdict points to the missing await', async () => {
    const verdict = await workbench.judge((await mutantOf(kata, 'update-without-await')).source, 'failed');
    await expect(verdict.getByRole('list', { name: 'Notes on your code' })).toContainText('await');
    await expectOnlyPython(verdict);
    await takeScreenshots(page, 'python-remark', expectAccessible);
    await verdict
      .getByRole('link', { name: /^Step through/ })
      .first()
      .click();
    await expect(page.getByRole('slider')).toBeVisible();
    await expectOnlyPython(page.locator('body'));
    await takeScreenshots(page, 'python-payments-execution');
    await keyboard.press('Escape');
  });

  await test.step('the replay tells unchanged code from an error and from a fix', async () => {
    await keyboard.press('Alt+p');
    await expect(answer).toHaveText('It still breaks');
    await expectOnlyPython(replay);
    await workbench.paste(solutionOf(kata).replace('import (', 'import (\n    Missing,'));
    await keyboard.press('Alt+p');
    await expect(workbench.verdict.getByRole('tabpanel')).toContainText('Missing');
    await takeScreenshots(page, 'python-replay-error');
    await workbench.paste(read(kata, 'solutions/waits-with-asyncio.py'));
    await keyboard.press('Alt+p');
    await expect(answer).toHaveText('It no longer breaks here');
    await expectOnlyPython(replay);
    await takeScreenshots(page, 'python-replay');
  });

  await test.step('the editor and the judge count the same lines', async () => {
    const lines = workbench.editor.locator('[data-lines]');
    const { source } = await mutantOf(kata, 'thirty-lines-of-python');
    const verdict = await workbench.judge(source, 'failed');
    await expect(lines).toHaveText('30 of 29 lines');
    await expect(verdict).toContainText(/handle_payment is under 30 lines long.*30 lines/);
    await expectOnlyPython(verdict);
    await takeScreenshots(page, 'python-thirty-lines');
    await workbench.judge(source.replace('; d = 4', ''), 'passed');
    await expect(lines).toHaveText('29 of 29 lines');
  });
});

test('home leads a learner who met the standard to Python, and on to Fluent @full', async ({
  signedIn: page,
  account,
  database,
}) => {
  const workbench = new Workbench(page);
  const fluent = page.getByRole('region', { name: 'Distinctions' }).getByRole('listitem').filter({ hasText: 'Fluent' });
  const pass = async (kata: string) => {
    await expect(workbench.start.getByRole('radio', { name: 'Python' })).toBeChecked();
    await expect(workbench.start.getByRole('radio', { name: /^Timed/ })).toBeChecked();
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
  await page.goto('/standing');
  await expect(fluent).toContainText(/Not earned yet.*1 of 3 in two languages/);

  for (const kata of ['raft-election', 'idempotent-payments']) {
    await page.goto('/');
    const repeat = page.getByText('To make it stick');
    await expect(repeat).toContainText(/ in Python\b.* counts towards Fluent\./);
    await repeat.scrollIntoViewIfNeeded();
    await takeScreenshots(page, 'python-repeat');
    await repeat.getByRole('link', { name: /in Python/ }).click();
    await expect(page).toHaveURL(new RegExp(`/katas/${kata}`));
    await pass(kata);
  }
  await page.goto('/standing');
  await expect(fluent).toContainText(/Earned:.*4 of 4 katas passed twice, 3 of 3 in two languages/);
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
  const { source, invariant } = await mutantOf(kata, 'saved-vote-or-none');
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
    await expectOnlyPython(main);
    await takeScreenshots(teacher, `python-${name}`, expectAccessible);
  };
  await look('board', cohort, '4 tries, same rule');
  await look('learner', `${cohort}/learners/${account.id}`, 'runtime error');
  await look('rule', `${cohort}/rules/${kata}/${invariant}`, 'A vote is forgotten');
  await look('unbroken-rule', `${cohort}/rules/${kata}/saved-vote-is-of-saved-term`, 'voted_for');
  await look('class', `${cohort}/rules/${kata}/${invariant}/class`, 'Raft');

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

test.describe('with the editor’s checker running', () => {
  test.use({ languageService: true });

  test('each Python solution of Raft passes, and the log says how long its verdict took @full', async ({
    signedIn: page,
  }) => {
    const workbench = new Workbench(page);
    await workbench.open('/katas/raft-election?language=python');
    // The first may have to start the judge's interpreter, so it comes once more at the end.
    for (const file of ['figure-two.py', 'deadlines.py', 'role-classes.py', 'figure-two.py']) {
      await workbench.paste(read('raft-election', `solutions/${file}`));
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
