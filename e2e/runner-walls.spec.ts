/** The browser's own walls around the runner. These workers have no hardened realm, and so the whole platform. @slow */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { runnerIn } from './harness/pages/runner.ts';
import { expect, test } from './harness/test.ts';

/** A worker's script that answers each request with the value of an expression. */
const answering = (expression: string): string =>
  `onmessage = ({ ports: [port] }) => { port.onmessage = async ({ data }) => port.postMessage(${expression}); };`;

/** Each gets the listener's `url`, and throws if the way is shut. */
const ways = {
  fetch: `fetch(url, { mode: 'no-cors', credentials: 'include' })`,
  request: `{ const request = new XMLHttpRequest(); request.open('GET', url, false); request.send(); }`,
  script: `importScripts(url)`,
  module: `import(url)`,
  events: `until(new EventSource(url + 'events'), 'open')`,
  worker: `until(new Worker(URL.createObjectURL(new Blob(['importScripts("' + url + '"); postMessage(1)']))), 'message')`,
  database: `until(indexedDB.open('walls'), 'success')`,
  cache: `caches.keys()`,
  files: `navigator.storage.getDirectory()`,
  locks: `navigator.locks.query()`,
};

const tryingWays = answering(`await (async (url) => {
  const until = (target, event) => new Promise((resolve, reject) => {
    target.addEventListener(event, resolve);
    target.onerror = (error) => { error.preventDefault(); reject(); };
  });
  const open = [];
  ${Object.entries(ways)
    .map(([name, way]) => `try { await (() => ${way})(); open.push('${name}'); } catch {}`)
    .join('\n')}
  // These fail either way, so only the listener can tell whether they got out.
  try { await until(new WebSocket(url.replace('http', 'ws')), 'open'); } catch {}
  try { await new FontFace('font', 'url(' + url + ')').load(); } catch {}
  return JSON.stringify({ open, origin });
})(data)`);

test('the worker has no network, no storage and no origin to hold cookies', async ({ signedIn: page, baseURL }) => {
  let connections = 0;
  const listener = createServer(({ url }, response) => {
    const type = { '/events': 'text/event-stream', '/page': 'text/html' }[url!] ?? 'text/javascript';
    response.writeHead(200, { 'Content-Type': type, 'Access-Control-Allow-Origin': '*' }).end();
  }).on('connection', () => connections++);
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(listener.address() as AddressInfo).port}/`;
  try {
    const runner = await runnerIn(page);
    for (const target of [url, `${baseURL}/`]) {
      const given = { script: tryingWays, target };
      const reply = await runner.evaluate(
        (it, { script, target }) => it.startWalledWorker(script).ask(target, 60_000),
        given,
      );
      expect(reply).toEqual({ kind: 'answered', value: { open: [], origin: 'null' } });
    }
    expect(connections).toBe(0);

    await test.step('an ordinary worker finds every way open', async () => {
      await page.goto(`${url}page`);
      const answer = await page.evaluate((script) => {
        const { port1, port2 } = new MessageChannel();
        new Worker(URL.createObjectURL(new Blob([script]))).postMessage(null, [port2]);
        port1.postMessage(`${location.origin}/`);
        return new Promise<string>((resolve) => (port1.onmessage = ({ data }) => resolve(String(data))));
      }, tryingWays);
      expect(JSON.parse(answer)).toMatchObject({ open: Object.keys(ways) });
    });
  } finally {
    listener.close().closeAllConnections();
  }
});

test('a worker is ended if its answer is oversized or not JSON', async ({ page }) => {
  const runner = await runnerIn(page);
  for (const script of [`JSON.stringify('x'.repeat(6e6))`, `'{'`, `{}`].map(answering)) {
    const reply = await runner.evaluate((it, script) => it.startWalledWorker(script).ask(null, 60_000), script);
    expect(reply).toEqual({ kind: 'failed' });
  }
  await expect(page.locator('iframe')).toHaveCount(0);
});
