/** One kata in every mode, in a language with names of its own. Other tests take each step in TypeScript. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { givenContract, givenSignatures } from '#content/testing/given-code.ts';
import type { Locator, Page } from '@playwright/test';
import { bareContracts } from '#content/source/bare-contract.ts';
import { flowingContract } from '#content/source/flowing-contract.ts';
import { fileNameIn, languageOfFile, languageTraits } from '#contract/language/languages.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { expectAccessible, takeScreenshots } from './browser/looks.ts';
import type { TestAccount } from './data/account.ts';
import { newestOf } from './data/attempts.ts';
import { argument } from './data/completion.ts';
import { passMinutes, tellOf } from './data/time.ts';
import { Workbench } from './pages/workbench.ts';
import { expect, test } from './test.ts';

export interface Walk {
  kata: string;
  minutes: number;
  /** A file in the kata's solutions. Its ending chooses the language. */
  solution: string;
  /** One of the language's names in the prompt. */
  told: string;
  /** One in the from-memory signatures. */
  signed: string;
}

export const readKataFile = (kata: string, file: string): string =>
  readFileSync(join(import.meta.dirname, '../../content/katas', kata, file), 'utf8');

/** Names in camelCase, except DynamoDB's stored `expiresAt`, and words that mean nothing in the other languages. */
const javaScript =
  /\b(?:(?!expiresAt)[a-z]+[A-Z]\w*|null|undefined|arrays?|thr[eo]w[sn]?|Prettier|Node\.js|to export)\b/;
const squeezed = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** Lines of `code` are exempt, because Go's private names are in camelCase too. A name on its own is not. */
export async function expectNoJavaScript(shown: Locator, code = ''): Promise<void> {
  const isCode = (line: string) => /\W/.test(line) && squeezed(code).includes(line);
  const lines = (await shown.innerText()).split('\n').map(squeezed);
  const found = lines.filter((line) => javaScript.test(line) && !isCode(line));
  expect.soft(found, shown.page().url()).toEqual([]);
}

export async function walkEveryMode(walk: Walk, page: Page, account: TestAccount, database: PrismaClient) {
  const { kata, minutes, told, signed } = walk;
  const language = languageOfFile(walk.solution);
  const { name, endings, comments } = languageTraits[language];
  const read = (file: string) => readKataFile(kata, file);
  const solution = read(`solutions/${walk.solution}`);
  const starter = read(fileNameIn(language, 'starter'));
  const contract = givenContract(kata, language);
  const signatures = givenSignatures(kata, language);
  const workbench = new Workbench(page);
  const { request } = page.context();
  const main = page.getByRole('main');
  const code = [flowingContract(language, contract), solution, starter, signatures].join('\n');
  const expectOwnWords = (shown: Locator) => expectNoJavaScript(shown, code);

  async function draft() {
    const where = { attemptId: (await newestOf(database, account)).id };
    const saved = await database.draft.findFirst({ where, orderBy: { revision: 'desc' } });
    return saved && Buffer.from(saved.source).toString();
  }

  async function fromMenu(command: string): Promise<void> {
    await workbench.editor.getByRole('button', { name: 'Editor menu' }).click();
    await workbench.editor.getByRole('button', { name: command }).click();
  }

  async function reset(): Promise<void> {
    await fromMenu('Start over');
    await expect(page.getByRole('dialog')).toContainText(`a fresh solution${endings[0]}?`);
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
  }

  async function run(): Promise<void> {
    await page.keyboard.press(`Control+'`);
    await expectOwnWords(await workbench.expectRun('ran'));
  }

  /** Moves the newest attempt past its deadline while its page is open. Returns what the deadline submitted. */
  async function runOut() {
    await workbench.expectSaved('saved');
    const { id: attemptId } = await newestOf(database, account);
    await passMinutes(database, attemptId, minutes + 1);
    await tellOf(database, attemptId);
    await expect(page.getByRole('timer')).toContainText('overtime, saved work submitted');
    await workbench.verdict.getByRole('tab', { name: 'Verdict' }).click();
    return database.submission.findFirstOrThrow({ where: { attemptId, by: 'deadline' } });
  }

  await test.step(`a timed attempt opens with ${name}’s prompt and starter, which a reset brings back`, async () => {
    await page.goto(`/katas/${kata}`);
    await workbench.pick(name);
    await expect(workbench.start).toContainText(told);
    await main.locator('details').evaluateAll((folds) => folds.forEach((fold) => fold.setAttribute('open', '')));
    await expectOwnWords(main);
    await workbench.begin('timed');
    await expect(page.getByRole('timer')).toContainText(`left of ${minutes}:00`);
    await workbench.submit();
    await expect(workbench.verdict.locator('[data-verdict]')).toBeVisible();
    await expectOwnWords(main);
    await takeScreenshots(page, `${language}-${kata}-starter`);
    await workbench.paste(solution);
    await reset();
    await expect.poll(draft).toBe(starter);
    await fromMenu('Undo start over');
    await expect.poll(draft).toBe(solution);
    await run();
  });

  const earlier = await test.step('the deadline submits the draft, which downloads with its ending', async () => {
    const { id, language: stored } = await runOut();
    expect(stored).toBe(language);
    await workbench.expectVerdict('passed');
    await page.goto(`/submissions/${id}`);
    await expectOwnWords(main);
    const saving = page.waitForEvent('download');
    await page.getByRole('link', { name: 'Download source' }).click();
    const file = await saving;
    expect(file.suggestedFilename()).toBe(fileNameIn(language, `${kata}-${id.slice(-8)}`));
    expect(readFileSync(await file.path(), 'utf8')).toBe(solution);
    return id;
  });

  await test.step('from memory, the editor has the signatures and types, and the server sends nothing else', async () => {
    await page.goto(`/katas/${kata}`);
    await expect(workbench.choice(name)).toBeChecked();
    await workbench.begin('from-memory');
    await expect(workbench.text).toContainText(signed);
    await expect(workbench.prompt).toContainText('hidden until this attempt ends');
    await expectOwnWords(main);
    await takeScreenshots(page, `${language}-${kata}-from-memory`, expectAccessible);
    const given = signatures + bareContracts({ [language]: contract })[language]!;
    const secrets = [contract, starter, read('hints.md'), solution]
      .flatMap((text) => text.split(/[\n`*"'’<>&{}[\]]/).map((part) => part.trim()))
      .filter((part) => part.length > 40 && !given.includes(part));
    expect(secrets.length).toBeGreaterThan(20);
    for (const path of [
      `/katas/${kata}?language=${language}`,
      `/katas/${kata}/passed?solutions=show`,
      `/submissions/${earlier}`,
    ]) {
      const sent = await (await request.get(path)).text();
      const leaked = secrets.filter((secret) => sent.includes(secret));
      expect.soft(leaked, path).toEqual([]);
    }
    expect((await request.get(`/submissions/${earlier}/source`)).status()).toBe(404);
  });

  await test.step('outside text is refused, a reset brings the signatures back, and the deadline submits what was typed', async () => {
    await page.keyboard.press('Control+2');
    await page.keyboard.press('Control+V');
    await expect(workbench.editor.getByText('You can paste only text that you copied')).toBeVisible();
    await workbench.typeLine(`${comments.line} Begun.`);
    await reset();
    await expect.poll(draft).toBe(signatures);
    await workbench.type(solution);
    await expect.poll(draft).toBe(solution);
    await run();
    await runOut();
    const verdict = await workbench.expectVerdict('passed');
    if (kata === 'logical-clocks') await expect(verdict).toContainText('covers the clock rules only');
    await expect(workbench.prompt).toContainText(told);
    await expectOwnWords(workbench.verdict);
  });

  await test.step('a practice attempt runs, passes, and leads to the solutions in its language', async () => {
    await workbench.open(`/katas/${kata}`);
    await workbench.paste(solution);
    await run();
    await takeScreenshots(page, `${language}-${kata}-run`);
    await workbench.submit();
    await workbench.expectVerdict('passed');
    if (kata === 'idempotent-payments') {
      await workbench.editor.getByRole('button', { name: 'Argument' }).click();
      await workbench.editor.getByRole('textbox', { name: /Argument/ }).fill(argument);
    }
    await workbench.endPassed();
    await expect(main.locator('figcaption')).toContainText([`Yours, ${name}, `, `, ${name}, `]);
    await takeScreenshots(page, `${language}-${kata}-solutions`);
  });
}
