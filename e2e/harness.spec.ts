// @slow
import { isFull } from '#contract/testing/depth.ts';
import { expect, test } from './harness/test.ts';

test('a reused test browser keeps nothing from its last test', async ({ anotherBrowser }) => {
  const first = await anotherBrowser();
  const used = await first.newPage();
  await used.goto('/sign-in');
  await used.evaluate(async () => {
    document.cookie = 'left=over';
    for (const storage of [localStorage, sessionStorage]) storage.setItem('left', 'over');
    await new Promise((resolve) => (indexedDB.open('left-over').onsuccess = resolve));
  });
  let loads = 0;
  used.on('load', () => (loads += 1));
  await used.route('/sign-in', (route) => route.abort());
  await used.setViewportSize({ width: 390, height: 844 });
  await used.emulateMedia({ colorScheme: 'dark' });
  await first.setOffline(true);
  await first.close();

  const page = await (await anotherBrowser()).newPage();
  expect(page).toBe(used);
  await page.goto('/sign-in');
  const found = await page.evaluate(async () => ({
    stored: [document.cookie, localStorage.getItem('left'), sessionStorage.getItem('left')],
    databases: await indexedDB.databases(),
    width: innerWidth,
    calm: matchMedia('(prefers-reduced-motion: reduce)').matches,
    dark: matchMedia('(prefers-color-scheme: dark)').matches,
  }));
  expect(found).toEqual({ stored: ['', null, null], databases: [], width: 1440, calm: !isFull, dark: false });
  expect(loads).toBe(0);
});

test('pages share a nonce, except in the full tests', async ({ request }) => {
  const policy = async () => (await request.get('/sign-in')).headers()['content-security-policy'];
  const first = await policy();
  const second = await policy();
  expect(first === second).toBe(!isFull);
});
