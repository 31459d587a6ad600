// @slow
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { byDepth } from '#contract/testing/depth.ts';
import { addHeldJob, markCompleted } from '#prisma/queue/testing/jobs.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { expect, test } from './harness/test.ts';

test.use({ operator: true });

test.beforeEach(async ({ request }) => {
  await expect.poll(async () => (await request.get('/api/ready')).status(), { timeout: 60_000 }).toBe(200);
});

test('an operator, a monitor and Prometheus all learn that the queue is stuck', async ({
  signedIn: page,
  request,
  database,
  installation,
  account,
  other,
}) => {
  const backups = join(installation.dataDir, 'backups');
  const failure = { at: new Date().toISOString(), message: 'no space left on the device.' };
  mkdirSync(backups, { recursive: true });
  writeFileSync(join(backups, 'status.json'), JSON.stringify({ last: null, failure }));
  await database.account.update({ where: { id: other.id }, data: { passwordAskedAt: new Date() } });
  // Holds its job back, so that no worker takes it or resends it as lost.
  const run = crypto.randomUUID();
  await addHeldJob(database, run);
  await database.$executeRaw`
    insert into "Run" (id, "accountId", kata, language, source, "createdAt")
    values (${run}::uuid, ${account.id}::uuid, 'logical-clocks', 'typescript', '', now() - interval '5 minutes')`;

  try {
    await page.goto('/installation');
    await page.getByRole('button', { name: 'Pause updates' }).press('Enter');
    const needs = page.getByRole('region', { name: 'Needs you' });
    await expect(needs.getByRole('heading', { level: 3 })).toContainText([
      'Learners wait up to 5 min for the judge',
      'The last backup failed',
      '1 person can’t sign in',
    ]);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(needs.getByText('npm run backup -- FILE')).toBeVisible();
    await expect(page.getByRole('region', { name: 'Sandbox walls' })).toContainText('holds');
    await takeScreenshots(page, 'installation', expectAccessible, { thorough: true });

    await expect
      .poll(async () => (await request.get('/api/ready')).json())
      .toMatchObject({ status: 'not-ready', checks: { worker: 'ok', queue: 'failing' } });
    const metrics = await (await request.get('/metrics')).text();
    expect(metrics).toContain('dojo_warning{kind="queue-stuck"} 1');
    expect(metrics).toContain('_seconds_count{method="GET",route="/installation",status="2xx"}');
  } finally {
    rmSync(join(backups, 'status.json'));
    await database.run.delete({ where: { id: run } });
    await markCompleted(database, run);
  }
});

test('the operator’s page keeps itself up to date, and says when it cannot', async ({
  signedIn: page,
  database,
  account,
}) => {
  await page.clock.install();
  await page.goto('/installation');
  await expect(page.getByRole('button', { name: 'Pause updates' })).toBeVisible();
  await page.route('/api/health', (route) => route.abort());
  await page.clock.fastForward(5000);
  await expect(page.getByRole('main').getByRole('status')).toContainText('out of date');

  await database.account.update({ where: { id: account.id }, data: { passwordAskedAt: new Date() } });
  await page.unroute('/api/health');
  await page.clock.fastForward(5000);
  await expect(page.getByRole('heading', { name: 'can’t sign in' })).toBeVisible();
  await expect(page.getByRole('main').getByRole('status')).toBeEmpty();
});

test('a refused request gets a reason and an id', async ({ request }) => {
  const answers = [
    await request.get('/metrics', { headers: { 'x-forwarded-for': '192.0.2.7', 'x-from-this-machine': '1' } }),
    await request.post('/sign-in', { headers: { origin: 'https://elsewhere.example' } }),
    await request.post('/sign-in', { data: Buffer.alloc(7_000_000) }),
    await request.post('/api/auth/callback/credentials', { data: Array<object>(20_000).fill({}) }),
    await request.fetch('/', { method: 'TRACE' }),
  ];
  expect(answers.map((answer) => answer.status())).toEqual([403, 403, 413, 413, 405]);
  for (const answer of answers) expect(answer.headers()['x-request-id']).toMatch(/^[\w-]{36}$/);
});

test('a form that is too large to send says so, and leads back', async ({ signedIn: page }) => {
  await page.goto('/settings');
  const name = page.getByRole('textbox', { name: 'New name' });
  await expect(async () => {
    await page.getByRole('button', { name: 'Change name' }).click();
    await expect(name).toBeVisible({ timeout: 500 });
  }).toPass();
  // Neither typing nor pasting gets past a field's length.
  const length = byDepth(40_000, 5_000_000);
  await name.evaluate((input: HTMLInputElement, length) => void (input.value = 'x'.repeat(length)), length);
  await name.press('Enter');
  await expect(page.getByRole('main')).toContainText('This is too large to send, so nothing was changed.');
  await takeScreenshots(page, 'form-too-large', expectAccessible);
  await page.getByRole('button', { name: 'Back to the form' }).click();
  await expect(page.getByRole('button', { name: 'Change name' })).toBeVisible();
});
