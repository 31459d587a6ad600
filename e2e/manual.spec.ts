/** Runs the manual's commands and queries as they are written. @slow */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isFull } from '#contract/testing/depth.ts';
import { commandsToRun } from '#ops/checks/manual/testing/commands.ts';
import { blocksOf, pages, textOf } from '#ops/checks/manual/testing/pages.ts';
import { withDatabase } from '#ops/server/database/reach-database.ts';
import { readSettings } from '#ops/server/settings.ts';
import { createPrisma } from '#prisma/client.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { makeAccount } from './harness/data/account.ts';
import { breakVotes } from './harness/data/broken-vote.ts';
import { openTerminal, type Terminal } from './harness/installation/terminal.ts';
import { expect, test } from './harness/test.ts';

async function follow(terminal: Terminal, followed: string[]): Promise<string> {
  let output = '';
  for (const command of followed.flatMap(commandsToRun)) output += await terminal.run(command);
  return output;
}

const inDatabase = <T>({ dataDir }: Terminal, work: (database: PrismaClient) => Promise<T>) =>
  withDatabase(readSettings({ DATA_DIR: dataDir }), (url) => {
    const database = createPrisma(url);
    return work(database).finally(() => database.$disconnect());
  });

const verdicts = 'docs/learn/verdicts.md';
const accounts = 'docs/operate/accounts.md';
const helping = 'docs/teach/helping.md';
const backups = 'docs/operate/backups.md';
const upgrading = 'docs/operate/upgrading.md';

test('the example counterexample is the one that grade prints', async () => {
  using terminal = openTerminal();
  const example = blocksOf(verdicts, 'text')[0]!.split('\n');
  let output = '';
  for (const command of commandsToRun(verdicts))
    if (isFull || !output.includes(example[0]!)) output += await terminal.run(command);
  for (const line of example) expect(output).toContain(line);
});

test('the README’s command judges its bug, and finds the two leaders of its picture', async () => {
  using terminal = openTerminal();
  const command = commandsToRun('README.md').find(({ line }) => line.includes(' grade '))!;
  const judged = textOf(/\S+\.js/.exec(command.line)![0]);
  expect(judged.replace(/^ {2}/gm, '')).toContain(blocksOf('README.md', 'js')[0]);
  expect(await terminal.run(command)).toMatch(/Node 1 became leader of term 1 .* and so did node 3/);
});

test('Help shows the tutorial with its pictures, except during an attempt from memory', async ({
  signedIn: page,
  database,
  account,
}) => {
  await page.goto('/help');
  await page.getByRole('navigation', { name: 'Help' }).getByRole('link', { name: 'Your first kata' }).click();
  await expect(page.getByRole('article').getByRole('img').first()).not.toHaveJSProperty('naturalWidth', 0);
  await takeScreenshots(page, 'help-tutorial', expectAccessible);

  const statusOf = async (path: string) => (await page.request.get(`/help/${path}`)).status();
  expect(await statusOf('tutorial/tutorial-stage.png')).toBe(200);
  for (const released of ['judge', 'executions/viewer.png', 'teaching/rule.png'])
    expect(await statusOf(released), released).toBe(200);
  for (const path of ['tutorial/nothing.png', 'tutorial/..%2Flearn%2Fverdicts.md', 'nothing/viewer.png'])
    expect(await statusOf(path), path).toBe(404);
  await someAttempt(database, account.id, {
    mode: 'from_memory',
    startedAt: new Date(),
  });
  for (const path of ['tutorial/tutorial-stage.png', 'executions/viewer.png', 'teaching/rule.png'])
    expect(await statusOf(path), path).toBe(404);
  expect(await (await page.request.get('/help/helping')).text()).not.toContain('rule.png');
});

// Each of these commands has a database test of its own.
test('an operator restores an account, imports a report and finds both again in a restored backup @full', async () => {
  using terminal = openTerminal();
  const email = 'ada@example.org';
  writeFileSync(
    join(terminal.checkout, 'report.html'),
    `<html><p>${'The primary failed over. '.repeat(20)}</p></html>`,
  );
  await inDatabase(terminal, async (database) => {
    const account = await makeAccount(database, false);
    await breakVotes(database, account, 1);
    await database.account.update({ where: { id: account.id }, data: { email, removedAt: new Date() } });
    expect(await follow(terminal, [accounts, helping])).toContain('/password/');
  });

  expect(await follow(terminal, [backups])).toMatch(/is an intact backup from .*: 1 account, 1 submission,/);
  expect(existsSync(join(terminal.dataDir, 'postgres-before-restore'))).toBe(true);

  await inDatabase(terminal, async (database) => {
    expect(await database.account.findMany()).toMatchObject([{ email, operator: true, removedAt: null }]);
    expect(await database.publisherText.count()).toBe(1);
    const queries = pages.flatMap((page) => blocksOf(page, 'sql'));
    const rows = await Promise.all(queries.map((query) => database.$queryRawUnsafe<object[]>(query)));
    const source = 'export class Node {} // try 1\n';
    expect(rows.flat()).toContainEqual({ email, kata: 'raft-election', outcome: 'failed', source });
  });

  // Last, because regrading replaces that verdict, which has no stages.
  await follow(terminal, [upgrading]);
});

// e2e/stopping.spec.ts runs `npm start`, and the first test runs `grade`.
test('every other command in the manual ends as its page says @full', async () => {
  using terminal = openTerminal();
  const covered: string[] = [verdicts, accounts, helping, backups, upgrading];
  const output = await follow(
    terminal,
    pages.filter((page) => !covered.includes(page)),
  );
  expect(output).toContain('https://dojo.example.org/set-up?token=');
});
