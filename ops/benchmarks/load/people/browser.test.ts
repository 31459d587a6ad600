import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { brotliCompressSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { type Browser, openBrowser } from './browser.ts';

async function browserAt(answer: RequestListener): Promise<Browser> {
  const server = createServer(answer);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const browser = openBrowser([`http://127.0.0.1:${(server.address() as AddressInfo).port}`], null);
  onTestFinished(() => {
    browser.close();
    server.close();
  });
  return browser;
}

it('a closed simulated browser stops its stream and sends nothing more', async () => {
  const browser = await browserAt((_request, response) => response.write('data: {"kind":"queued"}\n\n'));
  const states = browser.follow('/events')[Symbol.asyncIterator]();
  expect((await states.next()).value).toBe('{"kind":"queued"}');
  const next = states.next();
  browser.close();
  await expect(next).rejects.toThrow('aborted');
  await expect(browser.load({ path: '/' })).rejects.toThrow('out of time');
});

it('a simulated browser caches a hashed file, revalidates an icon and refetches a page', async () => {
  const controls = { '/a.js': 'public, max-age=31536000', '/icon': 'public, max-age=0', '/': 'private, no-store' };
  const asked: string[] = [];
  const browser = await browserAt(({ url, headers }, response) => {
    asked.push(`${url} ${headers['if-none-match'] ?? 'whole'}`);
    response.writeHead(200, { 'cache-control': controls[url as keyof typeof controls], etag: 'v1' }).end();
  });
  for (const path of [...Object.keys(controls), ...Object.keys(controls)]) await browser.load({ path });
  expect(asked).toEqual(['/a.js whole', '/icon whole', '/ whole', '/icon v1', '/ whole']);
});

it('a simulated browser counts compressed bytes, and decodes the answer', async () => {
  const answer = { text: 'a'.repeat(5000) };
  const bytes = brotliCompressSync(JSON.stringify(answer));
  const browser = await browserAt((_request, response) =>
    response.writeHead(200, { 'content-encoding': 'br' }).end(bytes),
  );
  await browser.load({ path: '/' });
  expect(await browser.json({ method: 'GET', path: '/' })).toEqual(answer);
  expect(browser.receivedBytes()).toBe(2 * bytes.length);
});
