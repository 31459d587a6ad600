/** The limits on bodies, over real connections. The "site" behind them answers with the body's length. @slow */
import { join } from 'node:path';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type OutgoingHttpHeaders, request } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addresses } from '#contract/access/addresses.ts';
import { bodyLimits, bodyTooLarge, usualLimit, workLimit } from '#contract/access/body-limits.ts';
import { draftLimitBytes } from '#contract/attempt/draft.ts';
import { root } from '#ops/build/root.ts';
import { turnAway } from './turn-away.ts';

let reached = 0;
const server = createServer(async (arrived, response) => {
  const admitted = await turnAway(arrived, response);
  server.emit('decided', admitted);
  if (admitted === null) return;
  reached += 1;
  response.end(String((admitted.kind === 'read' ? admitted.bytes : await buffer(arrived)).length));
});
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close().closeAllConnections());
const port = () => (server.address() as AddressInfo).port;

const chunked = { 'transfer-encoding': 'chunked' };

/** Reads the answer only once the whole body is sent, as a browser does. */
async function send(method: string, path: string, body: string | Buffer, given: OutgoingHttpHeaders = {}) {
  const headers = 'transfer-encoding' in given ? given : { 'content-length': Buffer.byteLength(body), ...given };
  const sent = request({ host: '127.0.0.1', port: port(), method, path, headers });
  const [[answer]] = (await Promise.all([once(sent, 'response'), once(sent.end(body), 'finish')])) as [
    [IncomingMessage],
    unknown,
  ];
  return { status: answer.statusCode, type: answer.headers['content-type'], text: await text(answer) };
}

const statusOf = async (...asked: Parameters<typeof send>) => (await send(...asked)).status;
const filler = (bytes: number) => Buffer.alloc(bytes, 'a');

test('every route that takes a body has a limit of its own, and every limit has an address', () => {
  const takingBodies = Object.keys(addresses).filter((address) => /^(?!GET)[A-Z]+ /.test(address));
  expect(takingBodies.filter((address) => !(address in bodyLimits))).toEqual([]);
  expect(Object.keys(bodyLimits).filter((address) => !(address in addresses))).toEqual([]);
});

test('Next accepts the largest body that any page does', () => {
  const ofPages = Object.entries(bodyLimits).flatMap(([address, { bytes }]) => (address[0] === '/' ? bytes : []));
  const config = readFileSync(join(root, 'next.config.mjs'), 'utf8');
  expect(config).toContain(`bodySizeLimit: '${Math.max(...ofPages) / 2 ** 20}mb'`);
});

const unknown = ['POST /nowhere', 'DELETE /api/nowhere', 'PATCH /katas/[slug]', 'PUT /api/publications/[incident]'];

test.each([...Object.keys(addresses), ...unknown])('%s takes a body up to its limit, and no more', async (address) => {
  const [method, name] = address.includes(' ') ? address.split(' ') : ['POST', address];
  const path = name!.replaceAll(/\[.*?\]/g, 'x');
  const { bytes, kind } = bodyLimits[address] ?? usualLimit;
  // A file's route counts the chunks itself.
  for (const headers of kind === 'file' ? [{}] : [{}, chunked]) {
    expect(await send(method!, path, filler(bytes), headers)).toMatchObject({ status: 200, text: String(bytes) });
    const before = reached;
    const beyond = kind === 'file' ? { 'content-length': bytes + 1 } : headers;
    expect(await statusOf(method!, path, filler(kind === 'file' ? 0 : bytes + 1), beyond)).toBe(413);
    expect(reached).toBe(before);
  }
});

describe('the refusal', () => {
  test.each([{}, chunked])('a refusal reaches a client that first sends all of 10 MB, with %o', async (headers) => {
    const answer = await send('POST', '/api/auth/callback/credentials', filler(10_000_000), headers);
    expect(answer).toMatchObject({ status: 413, type: 'application/json' });
    expect(JSON.parse(answer.text)).toEqual({ kind: 'refused', message: bodyTooLarge });
  });

  // A reset loses the refusal only now and then, so this test asks whether the front left anything unread.
  test('the front reads to the end of a body that is a mebibyte over the largest limit', async () => {
    const limits = Object.values(bodyLimits).filter(({ kind }) => kind === 'parsed');
    const body = filler(Math.max(...limits.map(({ bytes }) => bytes)) + 2 ** 20);
    const isReadWhole = new Promise((resolve) =>
      server.once('request', (arrived, response) => response.once('close', () => resolve(arrived.complete))),
    );
    expect(await statusOf('POST', '/', body)).toBe(413);
    expect(await isReadWhole).toBe(true);
  });

  test('an oversized request to a page is refused in plain text', async () => {
    const answer = await send('POST', '/settings', filler(100_000));
    expect(answer).toEqual({ status: 413, type: 'text/plain', text: bodyTooLarge });
  });

  test('a client that never stops sending gets the refusal, and is then cut off', async () => {
    const socket = connect(port(), '127.0.0.1').on('error', () => {});
    const closed = new Promise((resolve) => socket.once('close', resolve));
    const answer = once(socket, 'data');
    socket.write('POST / HTTP/1.1\r\nHost: site\r\nTransfer-Encoding: chunked\r\n\r\n');
    const pour = (error?: Error | null) =>
      error || socket.write(`10000\r\n${filler(0x10000)}\r\n`, (failed) => setImmediate(pour, failed));
    pour();
    expect(String(await answer)).toMatch(/^HTTP\/1.1 413 /);
    await closed;
  });

  test('the front refuses an excessive declared length before the body arrives', async () => {
    const socket = connect(port(), '127.0.0.1');
    socket.write('POST / HTTP/1.1\r\nHost: site\r\nContent-Length: 9000000000\r\n\r\n');
    expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 413 /);
    socket.destroy();
  });
});

describe('a body within its size', () => {
  const list = (items: number, item: string) => `[${Array<string>(items).fill(item).join()}]`;

  test('the front refuses a body with too many values', async () => {
    const prose = Object.fromEntries(Array.from({ length: 300_000 }, (_, key) => [key, 1]));
    expect(await statusOf('PUT', '/api/drafts/x', JSON.stringify({ prose }))).toBe(413);
    expect(await statusOf('POST', '/katas/x', '['.repeat(workLimit.values + 1))).toBe(413);
    expect(await statusOf('POST', '/katas/x', list(workLimit.values + 1, '"\\\\"'))).toBe(413);
    expect(await statusOf('POST', '/katas/x', list(workLimit.values, '"\\\\"'))).toBe(200);
  });

  test('the front refuses a large form, which could hold any number of fields', async () => {
    for (const type of ['multipart/form-data; boundary=b', 'application/x-www-form-urlencoded'])
      expect(await statusOf('POST', '/katas/x', filler(usualLimit.bytes + 1), { 'content-type': type })).toBe(413);
  });

  test('the front refuses a body that comes a byte at a time', async () => {
    const socket = connect(port(), '127.0.0.1').on('error', () => {});
    socket.write(`PUT /api/drafts/x HTTP/1.1\r\nHost: site\r\nTransfer-Encoding: chunked\r\n\r\n`);
    socket.write('1\r\na\r\n'.repeat(5000));
    expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1.1 413 /);
    socket.destroy();
  });

  test.each(['/api/publications/..', '/api/publications/%2e', '/katas/..\\sign-in'])(
    'a body gets no larger limit at %s, which Next reads as another address',
    async (path) => expect(await statusOf('POST', path, filler(usualLimit.bytes + 1))).toBe(413),
  );

  test.each(['\u0001', ',', '"', '\\', '[{'])('the front admits the largest draft, made of %j', async (piece) => {
    const source = piece.repeat(draftLimitBytes / piece.length);
    expect(await statusOf('PUT', '/api/drafts/x?y', JSON.stringify({ source, prose: { source } }))).toBe(200);
  });

  test('the front admits the largest roster', async () => {
    const person = { name: 'A', email: 'a@b', studentId: '1', username: 'a', section: 'A', namesake: true };
    const rows = Array.from({ length: 2000 }, (_, row) => ({ row, ...person }));
    const body = JSON.stringify([{ cohort: 'x', rows, gone: Array<string>(4000).fill('x') }]);
    expect(await statusOf('POST', '/cohorts/x/people', body)).toBe(200);
  });

  test('the front admits an empty body', async () => {
    expect(await send('POST', '/', '', chunked)).toMatchObject({ status: 200, text: '0' });
  });

  test('a body never reaches the site if the client leaves halfway', async () => {
    const decided = once(server, 'decided');
    connect(port(), '127.0.0.1').end('POST / HTTP/1.1\r\nHost: site\r\nContent-Length: 10\r\n\r\nhalf').resume();
    expect(await decided).toEqual([null]);
  });
});
