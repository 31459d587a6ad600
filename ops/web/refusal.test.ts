import { readFileSync } from 'node:fs';
import type { IncomingHttpHeaders } from 'node:http';
import { expect, test } from 'vitest';
import { formBytesMax, refusalOf } from './refusal.ts';

test.each<[string, string, IncomingHttpHeaders, number | undefined]>([
  ['GET', '/%ff', {}, 400],
  ['TRACE', '/', {}, 405],
  ['POST', '/sign-in', { origin: 'https://elsewhere.example' }, 403],
  ['POST', '/sign-in', { origin: 'null' }, 403],
  ['POST', '/sign-in', { 'content-length': String(formBytesMax + 1) }, 413],
  ['POST', '/sign-in', { origin: 'http://localhost:3000', 'content-length': String(formBytesMax) }, undefined],
  ['POST', '/sign-in', { origin: 'https://dojo.example.org', 'x-forwarded-host': 'dojo.example.org' }, undefined],
  ['POST', '/api/publications/one', { 'content-length': '40000000' }, undefined],
  ['GET', '/sign-in', { origin: 'https://elsewhere.example' }, undefined],
])('%s %s with %o is refused with %s', (method, url, headers, status) => {
  expect(refusalOf({ method, url, headers: { host: 'localhost:3000', ...headers } })?.status).toBe(status);
});

test('the limit of a form is the one that Next is given', () => {
  const config = readFileSync(new URL('../../next.config.mjs', import.meta.url), 'utf8');
  expect(config).toContain(`bodySizeLimit: '${formBytesMax / 2 ** 20}mb'`);
});
