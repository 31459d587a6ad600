import type { IncomingHttpHeaders } from 'node:http';
import { expect, test } from 'vitest';
import { refusalOf } from './refusal.ts';

test.each<[string, string, IncomingHttpHeaders, number | undefined]>([
  ['GET', '/%ff', {}, 400],
  ['TRACE', '/', {}, 405],
  ['POST', '/sign-in', { origin: 'https://elsewhere.example' }, 403],
  ['POST', '/sign-in', { origin: 'null' }, 403],
  ['POST', '/sign-in', { origin: 'http://localhost:3000' }, undefined],
  ['POST', '/sign-in', { origin: 'https://dojo.example.org', 'x-forwarded-host': 'dojo.example.org' }, undefined],
  ['POST', '/api/publications/one', { origin: 'https://elsewhere.example' }, undefined],
  ['GET', '/sign-in', { origin: 'https://elsewhere.example' }, undefined],
])('the front’s refusal of %s %s with %o is %s', (method, url, headers, status) => {
  expect(refusalOf({ method, url, headers: { host: 'localhost:3000', ...headers } })?.status).toBe(status);
});
