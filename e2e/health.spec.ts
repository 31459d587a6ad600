import { readFileSync } from 'node:fs';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { expect, test } from './harness/test.ts';

test('a monitor learns that the site and its database are up', async ({ request }) => {
  const answer = await request.get('/api/health');
  expect(answer.status()).toBe(200);
  expect(await answer.json()).toMatchObject({ status: 'ok' });
});

test('every page forbids scripts, frames and connections from elsewhere', async ({ request }) => {
  const headers = (await request.get('/sign-in')).headers();
  expect(headers['content-security-policy']).toMatch(/default-src 'self'.*script-src 'self' 'nonce-[\w+/]+=*';/);
  expect(headers['content-security-policy']).toContain(`frame-ancestors 'none'`);
  expect(headers).toMatchObject({ 'x-content-type-options': 'nosniff', 'referrer-policy': 'same-origin' });
  expect(headers['x-powered-by']).toBeUndefined();
  for (const path of ['/api/health', '/icon.svg', '/api/ready'])
    expect((await request.get(path)).headers(), path).toMatchObject({
      'x-content-type-options': 'nosniff',
      'cross-origin-opener-policy': 'same-origin',
      'content-security-policy': expect.stringContaining(`default-src 'self'`),
    });
});

// next.config.mjs relies on this.
test('no cache may keep a page, or the data that a link fetches', async ({ request }) => {
  const ways: Record<string, string>[] = [{}, { rsc: '1' }, { rsc: '1', 'next-router-prefetch': '1' }];
  for (const path of ['/', '/sign-in', '/help'])
    for (const headers of ways)
      expect((await request.get(path, { headers })).headers()['cache-control'], path).toContain('no-store');
});

test('a browser gets scripts compressed with Brotli', async ({ request }) => {
  const script = /\/_next\/static\/[^"]+\.js/.exec(await (await request.get('/sign-in')).text())![0];
  expect((await request.get(script, { headers: { 'accept-encoding': 'br' } })).headers()['content-encoding']).toBe(
    'br',
  );
});

test('sign-in needs no other site, and violates no content security policy', async ({
  page,
  installation,
  account,
}) => {
  const elsewhere: string[] = [];
  const complaints: string[] = [];
  page.on('request', (request) => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(installation.url))
      elsewhere.push(request.url());
  });
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  await page.goto('/sign-in');
  await takeScreenshots(page, 'sign-in', expectAccessible, { bothLooks: true });
  await page.getByLabel('Email').fill(account.email);
  await page.getByLabel('Password', { exact: true }).fill(account.password);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await expect(page).not.toHaveURL(/sign-in/);
  expect(elsewhere).toEqual([]);
  expect(complaints).toEqual([]);
});

test('a session cookie alone identifies a learner, who can download their data', async ({ signedIn, account }) => {
  await signedIn.goto('/settings');
  await expect(signedIn).toHaveURL(/settings/);
  await expect(signedIn.locator('body')).toContainText(account.email);
  const saved = signedIn.waitForEvent('download');
  await signedIn.getByRole('link', { name: 'Download your data' }).click();
  expect(JSON.parse(readFileSync(await (await saved).path(), 'utf8'))).toMatchObject({
    account: { email: account.email },
  });
});

test('a link to the site has a preview, and browsers and crawlers find the files they look for', async ({
  request,
  installation,
}) => {
  const page = await (await request.get('/sign-in', { headers: { 'user-agent': 'Slackbot' } })).text();
  expect(page).toContain('<meta property="og:title" content="Sign in · Quorum Dojo"');
  expect(page).toContain('<meta property="og:description" content="Practise distributed systems');
  expect(page).toContain(`<meta property="og:image" content="${installation.url}/preview.png"`);
  expect(page).toContain('<link rel="manifest" href="/manifest.webmanifest"');
  const { icons } = (await (await request.get('/manifest.webmanifest')).json()) as { icons: { src: string }[] };
  for (const path of ['/preview.png', '/favicon.ico', ...icons.map(({ src }) => src)])
    expect((await request.get(path)).headers()['content-type'], path).toMatch(/^image\//);
  expect(await (await request.get('/robots.txt')).text()).toMatch(/^Allow: \/records\/$[^]*^Disallow: \/$/m);
});
