// @slow
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { example } from '#content/front-door/example.ts';
import { instructorEmail } from '#ops/commands/demo/names.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { jobsIn } from '#prisma/queue/testing/jobs.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { signIn } from './harness/data/account.ts';
import { expect, test } from './harness/test.ts';

const fix = (page: Page) => page.getByRole('switch', { name: 'Fix this line' });
const heading = (page: Page, name: string) => page.getByRole('heading', { name });

async function open(page: Page, address = '/'): Promise<void> {
  await page.goto(address);
  await expect(fix(page)).toBeEnabled();
}

/** The texts of the scripts that the page has loaded. */
const scriptsOf = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const addresses = new Set(performance.getEntriesByType('resource').map(({ name }) => name));
    const scripts = [...addresses].filter((address) => /\.m?js($|\?)/.test(address));
    return Promise.all(scripts.map(async (address) => (await fetch(address)).text()));
  });

/** Every job, and the version of every row, by table. Workers write their own heartbeats, and sweep old inspections. */
const rowsIn = async (database: PrismaClient) => ({
  jobs: (await jobsIn(database)).map(({ id }) => id),
  tables: await database.$queryRaw`
    select tablename::text, query_to_xml(format('select xmin::text from %I order by 1', tablename), true, true, '')::text
    from pg_tables where schemaname = 'public' and tablename not in ('Worker', 'AddedLanguage', 'Inspection')
    order by 1`,
});

// With an account, the installation is no longer new. first-start.spec.ts visits a new one.
test.beforeEach(({ account: _account }) => undefined);

test('a visitor steps through a counterexample and its fix by keyboard, then goes to sign in', async ({ page }) => {
  await open(page);
  await expect(heading(page, 'katas in distributed systems')).toBeVisible();
  await expect(heading(page, 'Two leaders in one term')).toBeVisible();
  await expect(page.getByRole('main')).toContainText(example.wrong.message.slice(0, example.wrong.cited![0]));
  await expect(page.getByRole('figure')).toContainText('second leader');
  await takeScreenshots(page, 'front-door', expectAccessible, { bothLooks: true });

  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('status')).toContainText('1 of 9 at 162 ms. Node 1’s election timer fires.');
  await expect(page.getByRole('figure')).not.toContainText('votes');
  for (const key of ['ArrowLeft', ...Array<string>(6).fill('ArrowRight'), 'ArrowLeft', 'f'])
    await page.keyboard.press(key);
  await expect(page.getByRole('status')).toContainText('6 of 9');
  await expect(heading(page, 'One leader')).toBeVisible();
  await expect(page.locator('pre')).toContainText('this.voters.add(from).size');
  await takeScreenshots(page, 'front-door-fixed', expectAccessible, { thorough: true });

  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Create account' })).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/sign-in');
  await expect(page.getByRole('main')).not.toContainText('demo');
});

test('on a phone the front door fits, keeps Sign in in view, and leads to a kata through sign-in', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '/?from=a-friend');
  await fix(page).check();
  await expect(page.getByRole('figure')).toContainText('One leader');
  await fix(page).uncheck();
  await expect(page.getByRole('figure')).toContainText('Two leaders');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  await page.getByRole('button', { name: 'Step through it' }).click();
  await page.getByRole('button', { name: 'Next event' }).click();
  await expect(page.getByRole('status')).toContainText('2 of 9');

  const raft = page.getByRole('link', { name: 'Raft leader election' });
  await raft.scrollIntoViewIfNeeded();
  await expect(page.getByRole('link', { name: 'Sign in' })).toBeInViewport();
  await raft.click();
  await expect(page).toHaveURL('/sign-in?to=%2Fkatas%2Fraft-election');
});

test('a visit writes nothing, and loads five lines of the program and at most 250 kB of scripts', async ({
  page,
  context,
  database,
}) => {
  const before = await rowsIn(database);
  const calls: string[] = [];
  page.on('request', (request) => /fetch|xhr|eventsource/.test(request.resourceType()) && calls.push(request.url()));
  await open(page);
  await fix(page).check();
  await page.getByRole('button', { name: 'Step through it' }).click();
  expect(await rowsIn(database)).toEqual(before);
  expect([calls, await context.cookies()]).toEqual([[], []]);

  const scripts = [...(await scriptsOf(page)), (await page.locator('script').allTextContents()).join('')];
  expect(scripts.join()).toContain('Fix this line');
  expect(scripts.join()).toContain('onVoteGranted');
  expect(scripts.join()).not.toContain('onRequestVote');
  // Browsers on plain HTTP get gzip, which is the larger of the two encodings.
  const bytes = scripts.reduce((sum, script) => sum + gzipSync(script).length, 0);
  test.info().annotations.push({ type: 'bytes of gzipped scripts', description: String(bytes) });
  expect(bytes).toBeLessThanOrEqual(250_000);
});

test('a learner loads nothing of the front door until their session ends', async ({
  page,
  context,
  installation,
  database,
  account,
}) => {
  await signIn(context, installation, account);
  await page.goto('/');
  await expect(page).toHaveTitle('Katas · Quorum Dojo');
  expect([await page.content(), ...(await scriptsOf(page))].join()).not.toMatch(/Fix this line|onVoteGranted/);

  await page.goto('/katas');
  await database.account.update({ where: { id: account.id }, data: { sessionVersion: 2 } });
  await page.getByRole('link', { name: 'Quorum Dojo' }).click();
  await expect(fix(page)).toBeEnabled();
  await expect(page.getByRole('banner')).toHaveCount(1);
  await open(page);
  await expect(page).toHaveURL('/');
});

test('without scripts, the front door shows the diagram, every step and the fix', async ({ browser, baseURL }) => {
  await using context = await browser.newContext({ baseURL, javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto('/');
  await expect(page.getByRole('img', { name: 'after event 9 of 9' })).toBeVisible();
  await expect(page.locator('noscript li:visible')).toHaveCount(9);
  await expect(page.locator('pre:visible')).toContainText(['this.votes++', 'this.voters.add']);
  await expect(page.getByRole('button').or(fix(page))).toHaveCount(0);
});

test('with demo data, sign-in says how to enter and keeps the password to itself', async ({
  page,
  database,
  other,
}) => {
  await database.account.update({ where: { id: other.id }, data: { demo: true, email: instructorEmail } });
  await page.goto('/sign-in');
  await expect(page.getByRole('main')).toContainText(
    `sign in as ${instructorEmail}, with the password that npm run seed:demo printed`,
  );
  await expect(page.getByLabel('Password', { exact: true })).toBeEmpty();
  await takeScreenshots(page, 'sign-in-demo', expectAccessible);
});

test('a visitor finds no image optimiser', async ({ request }) => {
  expect((await request.get('/_next/image?url=/preview.png&w=64&q=75')).status()).toBe(404);
});
