/** Several site machines behind a proxy: a form from one works on another, however little the proxy passes on. @slow */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hashInputs } from '#ops/build/input-hash.ts';
import { actionSaltOf, site } from '#ops/build/products.ts';
import { choosePort } from '#prisma/free-port.ts';
import { removeAccount } from './harness/data/account.ts';
import { correct } from './harness/data/sources.ts';
import { runNpm } from './harness/installation/npm-command.ts';
import { startPlainProxy } from './harness/installation/plain-proxy.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const root = join(import.meta.dirname, '..');

test('build and form ids depend only on the sources, so each machine can build its own', () => {
  const { stamp, inputs } = site();
  const built = join(root, stamp, '..');
  const hash = hashInputs(root, inputs);
  const salt = actionSaltOf(hash);
  expect(hash).toContain(readFileSync(join(built, 'BUILD_ID'), 'utf8'));

  const manifest = JSON.parse(readFileSync(join(built, 'server/server-reference-manifest.json'), 'utf8')) as {
    node: Record<string, { filename: string; exportedName: string }>;
  };
  const actions = Object.entries(manifest.node);
  expect(actions.length).toBeGreaterThan(20);
  // The first byte describes the action's parameters.
  for (const [id, { filename, exportedName }] of actions)
    expect(id.slice(2)).toBe(createHash('sha1').update(`${salt}${filename}:${exportedName}`).digest('hex'));
});

// It starts a second site. The first test checks what makes a form work there.
test('a learner signs up and submits through a proxy that splits pages and forms between machines @full', async ({
  browser,
  installation,
  database,
  // Signing up is possible once there is a first account.
  account: _first,
}, { testId }) => {
  const ports = [await choosePort(), await choosePort()] as const;
  const proxy = await startPlainProxy(ports);
  const { databaseUrl: DATABASE_URL, authSecret: AUTH_SECRET } = installation;
  const sites = ports.map((port) =>
    runNpm('start:web', { PORT: String(port), PUBLIC_URL: proxy.url, DATABASE_URL, AUTH_SECRET, DAILY_BACKUPS: '0' }),
  );
  const context = await browser.newContext({ baseURL: proxy.url });
  const email = `grace.${testId.slice(-8)}@example.test`;
  try {
    await Promise.all(sites.map((site) => site.printed('Ctrl-C stops everything.')));
    const page = await context.newPage();
    await page.goto('/sign-up');
    await page.getByLabel('Name').fill('Grace Farr');
    await page.getByLabel('Email').fill(email);
    await page.getByLabel('Password', { exact: true }).fill('a sentence that is fine');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL('/');

    const workbench = new Workbench(page);
    await workbench.open();
    await workbench.judge(correct, 'passed');
    await workbench.endPassed();
  } finally {
    await context.close();
    proxy.close();
    sites.forEach((site) => site.clear());
    const made = await database.account.findUnique({ where: { email } });
    if (made) await removeAccount(database, made);
  }
});

test('the site keeps idle connections longer than proxies do, so that no form is lost', async ({ request }) => {
  const answer = await request.get('/api/health');
  const [, seconds] = /timeout=(\d+)/.exec(answer.headers()['keep-alive']!)!;
  expect(Number(seconds)).toBeGreaterThan(60);
});
