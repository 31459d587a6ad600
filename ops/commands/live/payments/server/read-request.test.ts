import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { readRequest } from './read-request.ts';

const json = '{"card_token":"tok_visa","amount":500,"currency":"eur"}';

function read({ method = 'POST', url = '/payments', keys = ['k'], body = json }) {
  const head = { method, url, headersDistinct: { 'idempotency-key': keys } };
  return readRequest(Object.assign(Readable.from([Buffer.from(body)]), head));
}

test.each([
  ['a query', { url: '/payments?try=2' }],
  ['an empty key, which is the handler’s to refuse', { keys: [''] }],
  ['the longest key and body', { keys: ['k'.repeat(255)], body: json.padEnd(16_384) }],
  ['a byte order mark', { body: `\uFEFF${json}` }],
])('a request with %s reaches the handler, with its members in their order', async (_, request) => {
  const reading = await read(request);
  expect(reading.kind === 'payment' && JSON.stringify(reading.request.body)).toBe(json);
});

test.each([
  [404, 'Use POST /payments', { url: '/' }],
  [405, 'GET is not allowed', { method: 'GET' }],
  [400, 'several Idempotency-Key headers', { keys: ['a', 'b'] }],
  [400, 'at most 255 characters', { keys: ['k'.repeat(256)] }],
  [413, 'at most 16 KiB', { body: json.padEnd(16_385) }],
  [400, 'not JSON', { body: 'amount=500' }],
  [400, 'must be an object', { body: 'null' }],
  [400, 'only amount, currency and card_token', { body: json.replace('{', '{"note":1,') }],
  [400, 'a whole number of cents', { body: json.replace('500', '4.99') }],
  [400, 'at least 1', { body: json.replace('500', '0') }],
  [400, 'card_token must be text', { body: json.replace('card_token', 'cardToken') }],
])('a bad request gets %i and "%s"', async (status, words, request) => {
  expect(await read(request)).toEqual({ kind: 'refused', status, error: expect.stringContaining(words) });
});
