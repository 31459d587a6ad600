import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { describe, expect, it } from 'vitest';
import { isWellFormed, normaliseForwarding, pathOf, prepareForPage } from './request-headers.ts';

const requestOf = (headers: IncomingHttpHeaders, url = '/') =>
  ({ headers: { ...headers }, url, socket: { remoteAddress: '203.0.113.9' } }) as unknown as IncomingMessage;

describe('forwarding headers', () => {
  const publicUrl = 'https://dojo.example';
  const after = (headers: IncomingHttpHeaders, trustProxy: boolean) => {
    const request = requestOf(headers);
    normaliseForwarding(request, { trustProxy, publicUrl });
    return request.headers;
  };

  it('the front takes a client’s address from the socket, and ignores its claims', () => {
    const claims = {
      forwarded: 'for=1.1.1.1',
      'x-forwarded-for': '1.1.1.1',
      'x-forwarded-host': 'evil.example',
      'x-forwarded-proto': 'https',
      'x-real-ip': '1.1.1.1',
    };
    expect(after({ host: 'dojo', ...claims }, false)).toEqual({ host: 'dojo', 'x-forwarded-for': '203.0.113.9' });
  });

  it('the front believes only the address that a trusted proxy itself added', () => {
    expect(after({ 'x-forwarded-for': '1.1.1.1, 198.51.100.7' }, true)['x-forwarded-for']).toBe('198.51.100.7');
    expect(after({}, true)['x-forwarded-for']).toBe('203.0.113.9');
  });

  it('the front drops the protocol that the browser used with the proxy', () => {
    expect(after({ 'x-forwarded-proto': 'https' }, true)).toEqual({ 'x-forwarded-for': '203.0.113.9' });
  });

  /** The comparison that Next and app/_server/requests/request/same-origin.ts make. */
  const isOwn = (headers: IncomingHttpHeaders, trustProxy: boolean) => {
    const { origin, host, 'x-forwarded-host': forwarded } = after(headers, trustProxy);
    return new URL(origin!).host === (forwarded ?? host);
  };

  it.each([
    ['a proxy asks for the site by its inner address', false, { origin: publicUrl, host: '127.0.0.1:3000' }],
    ['a trusted proxy does so', true, { origin: publicUrl, host: '127.0.0.1:3000' }],
    [
      'a client claims another host as well',
      true,
      { origin: publicUrl, host: 'x', 'x-forwarded-host': 'evil.example' },
    ],
    ['PUBLIC_URL is forgotten', false, { origin: 'https://b.example', host: 'x', 'sec-fetch-site': 'same-origin' }],
    ['there is no proxy', false, { origin: 'http://localhost:3000', host: 'localhost:3000' }],
    [
      'a trusted proxy serves a second name',
      true,
      { origin: 'https://b.example', host: 'x', 'x-forwarded-host': 'b.example' },
    ],
  ])('the site’s own pages can submit forms if %s', (_where, trustProxy, headers) => {
    expect(isOwn(headers, trustProxy)).toBe(true);
  });

  it.each([
    ['another site', 'https://evil.example'],
    ['the same name without encryption', 'http://dojo.example'],
    ['another port of the same name', 'https://dojo.example:8443'],
  ])('a page from %s cannot submit the site’s forms', (_whose, origin) => {
    for (const trustProxy of [true, false])
      for (const site of [{}, { 'sec-fetch-site': 'cross-site' }, { 'sec-fetch-site': 'same-site' }])
        expect(isOwn({ origin, host: '127.0.0.1:3000', ...site }, trustProxy)).toBe(false);
  });
});

describe('a page process', () => {
  const told = (url: string, headers: IncomingHttpHeaders = {}) => {
    const request = requestOf(headers, url);
    prepareForPage(request, { policy: 'ours', requestId: '7' });
    return request.headers;
  };

  it('a page process gets the path, policy and request id from the front, not the client', () => {
    const claims = { 'x-own-path': '/other', 'content-security-policy': 'theirs', 'x-request-id': '1' };
    expect(told('/attempts?kata=a%20b', claims)).toEqual({
      'x-own-path': '/attempts?kata=a%20b',
      'content-security-policy': 'ours',
      'x-request-id': '7',
    });
  });

  it('the page’s path leaves out the router’s parameter', () => {
    expect(told('/attempts?_rsc=1x')['x-own-path']).toBe('/attempts');
    expect(told('/attempts?kata=a&_rsc=1x')['x-own-path']).toBe('/attempts?kata=a');
  });

  it('the front drops Accept-Encoding only from a server action’s redirect request', () => {
    const gzip = { 'accept-encoding': 'gzip' };
    expect(told('/', gzip)).toMatchObject(gzip);
    expect(told('/', { ...gzip, 'x-action-redirect': '/;push' })).not.toMatchObject(gzip);
  });
});

it.each([
  ['/api/health?next=//a\\b', '/api/health'],
  ['/api/drafts/../health', '/api/health'],
  ['/_next/static/%2e%2e/server/x.js', '/_next/server/x.js'],
  ['//api/health', null],
  ['/api//health', null],
  ['/api\\health', null],
  ['http://site/api/health', null],
  ['*', null],
])('the front reads %s as the path %s', (url, path) => {
  expect(pathOf(url)).toBe(path);
});

it('the front recognises a path that cannot be decoded', () => {
  expect(isWellFormed('/katas/raft-election?submission=%C3%A9')).toBe(true);
  expect(isWellFormed('/katas/%E0%A4%A')).toBe(false);
  expect(isWellFormed('/%')).toBe(false);
});
