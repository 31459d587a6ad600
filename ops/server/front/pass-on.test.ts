/** The way from the front to a page process and back, over real connections. */
import { once } from 'node:events';
import { Agent, createServer, type RequestListener } from 'node:http';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { gunzipSync, zstdDecompressSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { PageProcess } from '../pages/page-processes.ts';
import { newSocketPath, removeSocket } from '../pages/page-socket.ts';
import { passOn, passOnUpgrade } from './pass-on.ts';
import { answerTo, serve } from './testing/serve.ts';
import { turnAway } from './turn-away.ts';

/** A front with one page process that answers with `listener`, or with none. */
async function site(listener: RequestListener | null) {
  const page: PageProcess = { socketPath: newSocketPath(), pid: NaN, agent: new Agent({ keepAlive: true }), busy: 0 };
  const inner = createServer(listener ?? undefined);
  await once(inner.listen(page.socketPath), 'listening');
  onTestFinished(() => {
    inner.close().closeAllConnections();
    removeSocket(page.socketPath);
  });
  const pages = { running: () => (listener === null ? [] : [page]) };
  const front = await serve(async (request, response) => {
    response.setHeader('X-Request-Id', 'ours').setHeader('Content-Security-Policy', 'usual');
    const body = await turnAway(request, response);
    if (body !== null) await passOn(pages, { request, body, response }, 0);
  });
  front.server.on('upgrade', (request, socket, head) => passOnUpgrade(pages, request, socket, head));
  return { ...front, page, inner };
}

const upload = '/api/publications/x';

test('a page gets the request as it was sent, without the headers of the client’s connection', async () => {
  const { ask } = await site(async (request, response) => {
    const { method, url, headers } = request;
    response.end(JSON.stringify({ method, url, headers, body: await text(request) }));
  });
  const headers = { host: 'dojo', cookie: 'a=1', 'transfer-encoding': 'chunked', connection: 'close', upgrade: 'h2c' };
  expect(JSON.parse((await ask('/katas/%C3%A9?x=1', { method: 'POST', headers }, 'form')).text)).toEqual({
    method: 'POST',
    url: '/katas/%C3%A9?x=1',
    body: 'form',
    headers: { host: 'dojo', cookie: 'a=1', 'content-length': '4', connection: 'keep-alive' },
  });
});

test('the client gets the page’s status and cookies, but the front’s request id and policy', async () => {
  const headers = { 'Set-Cookie': ['a=1', 'b=2'], 'X-Request-Id': 'another', 'Content-Security-Policy': 'another' };
  const { ask } = await site((_request, response) => response.writeHead(303, headers).end('see other'));
  expect(await ask('/')).toMatchObject({
    status: 303,
    text: 'see other',
    headers: { 'set-cookie': ['a=1', 'b=2'], 'x-request-id': 'ours', 'content-security-policy': 'usual' },
  });
});

test('requests in a row share one connection, and leave the process idle', async () => {
  const { ask, inner, page } = await site((_request, response) => response.end(String(page.busy)));
  let connections = 0;
  inner.on('connection', () => (connections += 1));
  for (const method of ['GET', 'POST', 'GET']) expect((await ask('/', { method })).text).toBe('1');
  expect([connections, page.busy]).toEqual([1, 0]);
});

test('a file and its answer both stream', async () => {
  const { begin } = await site((request, response) => request.pipe(response));
  // The second upload finds an open connection.
  for (const piece of ['one', 'two']) {
    const sent = begin(upload, { method: 'POST' });
    sent.write(piece);
    const answer = await answerTo(sent);
    expect(String(await once(answer, 'data'))).toBe(piece);
    sent.end();
    await once(answer, 'end');
  }
});

test('a refusal reaches a client that first sends all of its file', async () => {
  const { begin } = await site((_request, response) => response.writeHead(401).end('sign in'));
  const sent = begin(upload, { method: 'POST', headers: { connection: 'keep-alive' } }).end(Buffer.alloc(20e6));
  const [answer] = await Promise.all([answerTo(sent), once(sent, 'finish')]);
  expect([answer.statusCode, await text(answer)]).toEqual([401, 'sign in']);
});

test.each(['before', 'during'])('a page learns that its client has left %s the answer', async (when) => {
  const left = Promise.withResolvers<boolean>();
  const { begin, inner } = await site((_request, response) => {
    response.once('close', () => left.resolve(response.writableFinished));
    if (when === 'during') response.write('half');
  });
  const sent = begin('/').end();
  await (when === 'during' ? answerTo(sent) : once(inner, 'request'));
  sent.destroy();
  expect(await left.promise).toBe(false);
});

test('a form that waits for its page is carried out after its sender has left', async () => {
  const { begin, ask, inner, server } = await site((request, response) => request.method === 'GET' && response.end());
  const sent = begin('/', { method: 'POST' }).end('form');
  const [[, outer], [request]] = await Promise.all([once(server, 'request'), once(inner, 'request')]);
  sent.destroy();
  await once(outer, 'close');
  // By the end of another request, a closed connection would have reached the page.
  await ask('/');
  expect(await text(request)).toBe('form');
});

describe('compression', () => {
  const accepting = { headers: { 'accept-encoding': 'gzip' } };
  const html = { 'Content-Type': 'text/html; charset=utf-8', Vary: 'rsc' };

  test.each([0, 30, 3000])(
    'the front compresses a page of %i pieces only in a way that the client accepts',
    async (count) => {
      const pieces = Array.from({ length: count }, (_, nth) => `é${nth}`.repeat(50));
      const { ask } = await site((_request, response) => {
        response.writeHead(404, html);
        for (const piece of pieces) response.write(piece);
        response.end();
      });
      const { status, headers, bytes } = await ask('/', accepting);
      expect([status, headers['content-encoding'], headers.vary]).toEqual([404, 'gzip', 'rsc, Accept-Encoding']);
      expect(String(gunzipSync(bytes))).toBe(pieces.join(''));
      const newer = await ask('/', { headers: { 'accept-encoding': 'gzip, deflate, br, zstd' } });
      expect(newer.headers['content-encoding']).toBe('zstd');
      expect(String(zstdDecompressSync(newer.bytes))).toBe(pieces.join(''));
      expect(await ask('/')).toMatchObject({ text: pieces.join(''), headers: { vary: 'rsc, Accept-Encoding' } });
    },
  );

  test.each([
    { 'Content-Type': 'image/png' },
    { 'Content-Type': 'text/event-stream' },
    { 'Content-Length': 4 },
    { 'Content-Encoding': 'br' },
  ])('the front leaves an answer with %o unchanged', async (own) => {
    const { ask } = await site((_request, response) => response.writeHead(200, { ...html, ...own }).end('same'));
    expect((await ask('/', accepting)).text).toBe('same');
  });

  test('a client gets the start of a long download early, and notices if it breaks off', async () => {
    const { begin, inner } = await site((_request, response) => response.writeHead(200, html).write('x'.repeat(1e6)));
    const answer = await answerTo(begin('/', accepting).end());
    inner.closeAllConnections();
    await expect(text(answer)).rejects.toThrow('aborted');
  });
});

describe('a dying page process', () => {
  async function dying(times: number) {
    const seen: string[] = [];
    const front = await site((request, response) => {
      if (seen.push(request.method!) <= times) response.destroy();
      else response.end('page');
    });
    return { ...front, seen };
  }

  test('the front repeats a GET once if its page process dies', async () => {
    expect(await (await dying(1)).ask('/')).toMatchObject({ status: 200, text: 'page' });
    const { ask, seen } = await dying(2);
    expect((await ask('/')).status).toBe(503);
    expect(seen).toEqual(['GET', 'GET']);
  });

  test('the front never repeats a form if its page process dies', async () => {
    const { ask, seen } = await dying(1);
    expect((await ask('/', { method: 'POST' }, 'form')).status).toBe(503);
    expect(seen).toEqual(['POST']);
  });

  test('a page that breaks off does not look complete', async () => {
    const { begin, inner } = await site((_request, response) => response.write('half'));
    const answer = await answerTo(begin('/').end());
    inner.closeAllConnections();
    await expect(text(answer)).rejects.toThrow('aborted');
  });

  test('the front tells the client to try again if no page process returns in time', async () => {
    const { ask } = await site(null);
    const message = 'The site is restarting. Try again in a moment.';
    expect(await ask('/')).toMatchObject({ status: 503, text: message, headers: { 'retry-after': '5' } });
    expect(JSON.parse((await ask(upload, { method: 'POST' }, 'file')).text)).toEqual({ kind: 'refused', message });
  });
});

test('a WebSocket reaches the page process, both ways', async () => {
  const { begin, inner } = await site(() => {});
  inner.on('upgrade', ({ url }, socket: Duplex) => {
    socket.write(`HTTP/1.1 101 ${url}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`);
    socket.pipe(socket);
  });
  const sent = begin('/_next/hmr', { headers: { connection: 'Upgrade', upgrade: 'websocket' } }).end();
  const [{ statusMessage }, socket] = (await once(sent, 'upgrade')) as [{ statusMessage: string }, Duplex];
  expect([statusMessage, await text(socket.end('ping'))]).toEqual(['/_next/hmr', 'ping']);
});
