import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { chooseEncoding } from './choose-encoding.ts';
import { staticFiles } from './static-files.ts';
import { serve } from './testing/serve.ts';

const script = 'console.log("again");\n'.repeat(100);
const address = '/_next/static/chunks/a1.js';
const accepting = (encodings: string, more = {}) => ({ headers: { 'accept-encoding': encodings, ...more } });

let root: string;
const at = (path: string): string => join(root, path);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorum-dojo-static-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const folder of ['build/static/chunks', 'public']) mkdirSync(at(folder), { recursive: true });
  for (const name of ['a1.js', 'b2.js', 'c3.woff2']) writeFileSync(at(`build/static/chunks/${name}`), script);
  writeFileSync(at('build/server.js'), 'secret');
  symlinkSync(at('build/server.js'), at('build/static/link.js'));
  writeFileSync(at('public/icon.svg'), '<svg/>');
});

/** Starts a site, which answers 404 where the real one would ask Next. */
async function start(memoryBytesMax?: number) {
  const serveFile = staticFiles({ build: at('build'), public: at('public') }, memoryBytesMax);
  const { ask } = await serve(async (request, response) => {
    if (!(await serveFile(request.url!, request, response))) response.writeHead(404).end();
  });
  return ask;
}

test.each([
  ['gzip, deflate, br, zstd', 'br'],
  ['gzip, deflate', 'gzip'],
  ['br;q=0, gzip', 'gzip'],
  ['BR ; Q=0.5, gzip;q=0.8', 'gzip'],
  ['*', 'br'],
  ['br;q=0, *;q=0.1', 'gzip'],
  ['gzip;q=0.5, identity', null],
  ['br;q=x', null],
  ['', null],
  [undefined, null],
])('a client that accepts %j gets %s', (header, compression) => {
  expect(chooseEncoding(header, ['br', 'gzip'])).toBe(compression);
});

test('a script comes with Brotli, gzip or neither, and browsers cache it for a year', async () => {
  const ask = await start();
  const br = await ask(address, accepting('gzip, br'));
  const gzip = await ask(address, accepting('gzip'));
  const plain = await ask(address);
  expect([brotliDecompressSync(br.bytes), gunzipSync(gzip.bytes), plain.bytes].map(String)).toEqual([
    script,
    script,
    script,
  ]);
  expect([br, gzip, plain].map(({ headers }) => headers['content-encoding'])).toEqual(['br', 'gzip', undefined]);
  for (const { headers, bytes } of [br, gzip, plain])
    expect(headers).toMatchObject({
      'content-type': 'application/javascript; charset=UTF-8',
      'content-length': String(bytes.length),
      'cache-control': 'public, max-age=31536000, immutable',
      vary: 'Accept-Encoding',
    });
  const head = await ask(address, { method: 'HEAD', ...accepting('br') });
  expect(head).toMatchObject({ text: '', headers: { 'content-length': br.headers['content-length'] } });
});

test('the front does not compress a font again', async () => {
  const ask = await start();
  expect((await ask('/_next/static/chunks/c3.woff2', accepting('br'))).text).toBe(script);
});

test('the icon is kept for a day, and then costs no download', async () => {
  const ask = await start();
  const { headers } = await ask('/icon.svg');
  expect(headers).toMatchObject({ 'content-type': 'image/svg+xml', 'cache-control': 'public, max-age=86400' });
  const known = { 'if-none-match': `W/${headers.etag}` };
  expect((await ask('/icon.svg', { headers: known })).status).toBe(304);
  expect((await ask('/icon.svg', accepting('br', known))).status).toBe(200);
});

test('a file is compressed once, however many ask and however often the site starts', async () => {
  const ask = await start();
  await Promise.all([1, 2, 3].map(() => ask(address, accepting('br'))));
  const copies = readdirSync(at('build/compressed'));
  expect(copies).toHaveLength(1);
  writeFileSync(at(`build/compressed/${copies[0]}`), 'the copy');
  expect(brotliDecompressSync((await ask(address, accepting('br'))).bytes).toString()).toBe(script);
  expect((await (await start())(address, accepting('br'))).text).toBe('the copy');

  writeFileSync(at('build/static/chunks/a1.js'), 'changed');
  expect(brotliDecompressSync((await (await start())(address, accepting('br'))).bytes).toString()).toBe('changed');
});

test('the front serves a build even if it cannot store compressed copies', async () => {
  writeFileSync(at('build/compressed'), 'not a folder');
  expect(brotliDecompressSync((await (await start())(address, accepting('br'))).bytes).toString()).toBe(script);
});

test('the front keeps the newest files in memory, up to its limit', async () => {
  const ask = await start(script.length);
  const newer = '/_next/static/chunks/b2.js';
  for (const path of [address, newer]) await ask(path);
  rmSync(at('build/static/chunks'), { recursive: true });
  expect([(await ask(address)).status, (await ask(newer)).status]).toEqual([404, 200]);
});

test('the front leaves other paths to Next, and lets clients only read a file', async () => {
  const ask = await start();
  for (const path of [
    '/_next/static/../server.js',
    '/_next/static/link.js',
    '/_next/static/chunks',
    '/../build/server.js',
  ])
    expect((await ask(path)).status, path).toBe(404);
  expect((await ask(address, { method: 'POST' })).status).toBe(405);
});
