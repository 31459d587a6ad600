import { once } from 'node:events';
import { gunzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { answerFailure, answerHot } from './answer-hot.ts';
import { answerTo, serve } from './testing/serve.ts';
import { turnAway } from './turn-away.ts';

const withRoute = (route: Parameters<typeof answerHot>[0]) =>
  serve(async (request, response) => {
    const body = (await turnAway(request, response))!;
    await answerHot(route, { request, body, response }).catch((error) => answerFailure(error, response));
  });

const gzip = { 'accept-encoding': 'gzip, br' };

test('a hot route gets the whole request, and its answer keeps its status and cookies', async () => {
  const { ask } = await withRoute(async (request) => {
    const seen = [request.method, new URL(request.url).search, request.headers.get('cookie'), await request.text()];
    const answer = Response.json(seen, { status: 409 });
    for (const cookie of ['a=1', 'b=2']) answer.headers.append('Set-Cookie', cookie);
    return answer;
  });
  const { status, text, bytes, headers } = await ask(
    '/x?y=1',
    { method: 'PUT', headers: { cookie: 'c=3', ...gzip } },
    'é',
  );
  expect([status, JSON.parse(text)]).toEqual([409, ['PUT', '?y=1', 'c=3', 'é']]);
  expect(headers).toMatchObject({ 'set-cookie': ['a=1', 'b=2'], 'content-length': String(bytes.length) });
});

test('a large answer is compressed for a client that accepts it', async () => {
  const large = 'text '.repeat(1000);
  const { ask } = await withRoute(async () => new Response(large));
  const { bytes, headers } = await ask('/', { headers: gzip });
  expect(gunzipSync(bytes).toString()).toBe(large);
  expect(headers).toMatchObject({ 'content-encoding': 'gzip', vary: 'Accept-Encoding' });
  expect((await ask('/')).text).toBe(large);
  expect(await ask('/', { method: 'HEAD' })).toMatchObject({ text: '', headers: { 'content-length': '5000' } });
});

test('a route that throws answers 500, and only the log says why', async () => {
  const log = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const { ask } = await withRoute(() => Promise.reject(new Error('broken')));
  expect(await ask('/')).toMatchObject({ status: 500, text: '' });
  expect(log.mock.calls).toEqual([[new Error('broken')]]);
});

describe('an event stream', () => {
  async function streaming() {
    const cancelled = Promise.withResolvers<void>();
    const signals: AbortSignal[] = [];
    const served = await withRoute(async ({ signal }) => {
      signals.push(signal);
      const body = new ReadableStream({
        start: (controller) => controller.enqueue(Buffer.alloc(2000, ':')),
        cancel: () => cancelled.resolve(),
      });
      return new Response(body, { headers: { 'Content-Type': 'text/event-stream; charset=utf-8' } });
    });
    return { ...served, signals, cancelled: cancelled.promise };
  }

  test('an event stream arrives uncompressed, and ends when the client leaves', async () => {
    const { begin, cancelled, signals } = await streaming();
    const sent = begin('/', { headers: gzip }).end();
    expect(String(await once(await answerTo(sent), 'data'))).toMatch(/^:+$/);
    sent.destroy();
    await cancelled;
    expect(signals).toMatchObject([{ aborted: true }]);
  });

  test('an event stream ends at once for a HEAD request', async () => {
    const { ask, cancelled } = await streaming();
    expect((await ask('/', { method: 'HEAD' })).headers['content-type']).toMatch(/^text\/event-stream/);
    await cancelled;
  });
});
