import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { describe, expect, it } from 'vitest';
import { contentSecurityPolicy, isWellFormed, keepEventStreamPlain, normaliseForwarding } from './request-headers.ts';

const requestOf = (headers: IncomingHttpHeaders, url = '/') =>
  ({ headers: { ...headers }, url, socket: { remoteAddress: '203.0.113.9' } }) as unknown as IncomingMessage;

describe('forwarding headers', () => {
  const publicUrl = 'https://dojo.example';
  const after = (headers: IncomingHttpHeaders, trustProxy: boolean) => {
    const request = requestOf(headers);
    normaliseForwarding(request, { trustProxy, publicUrl });
    return request.headers;
  };

  it('say what the socket says, whatever a client claims', () => {
    const claims = {
      forwarded: 'for=1.1.1.1',
      'x-forwarded-for': '1.1.1.1',
      'x-forwarded-host': 'evil.example',
      'x-forwarded-proto': 'https',
      'x-real-ip': '1.1.1.1',
    };
    expect(after({ host: 'dojo', ...claims }, false)).toEqual({ host: 'dojo', 'x-forwarded-for': '203.0.113.9' });
  });

  it('name, behind a trusted proxy, the client that the proxy saw, not those that a client put before it', () => {
    expect(after({ 'x-forwarded-for': '1.1.1.1, 198.51.100.7' }, true)['x-forwarded-for']).toBe('198.51.100.7');
    expect(after({}, true)['x-forwarded-for']).toBe('203.0.113.9');
  });

  it('leave out the protocol between browser and proxy, which the site itself does not speak', () => {
    expect(after({ 'x-forwarded-proto': 'https' }, true)).toEqual({ 'x-forwarded-for': '203.0.113.9' });
  });

  /** The comparison that Next and app/_server/same-origin.ts make. */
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
  ])('let the site’s own pages submit forms where %s', (_where, trustProxy, headers) => {
    expect(isOwn(headers, trustProxy)).toBe(true);
  });

  it.each([
    ['another site', 'https://evil.example'],
    ['the same name without encryption', 'http://dojo.example'],
    ['another port of the same name', 'https://dojo.example:8443'],
  ])('let no page of %s do so', (_whose, origin) => {
    for (const trustProxy of [true, false])
      for (const site of [{}, { 'sec-fetch-site': 'cross-site' }, { 'sec-fetch-site': 'same-site' }])
        expect(isOwn({ origin, host: '127.0.0.1:3000', ...site }, trustProxy)).toBe(false);
  });
});

describe('event streams', () => {
  it('are never compressed, and nothing else is touched', () => {
    const stream = requestOf({ 'accept-encoding': 'gzip' }, '/api/submissions/1/events?from=2');
    const page = requestOf({ 'accept-encoding': 'gzip' }, '/events');
    keepEventStreamPlain(stream);
    keepEventStreamPlain(page);
    expect(stream.headers).toEqual({});
    expect(page.headers).toEqual({ 'accept-encoding': 'gzip' });
  });
});

describe('the content security policy', () => {
  it('lets in scripts of this site and of this answer alone', () => {
    const policy = contentSecurityPolicy('abc', false);
    expect(policy).toContain(`script-src 'self' 'nonce-abc';`);
    expect(policy).not.toMatch(/https?:|\*|unsafe-eval/);
  });
});

it('a path that encodes no text is told from one that does', () => {
  expect(isWellFormed('/katas/raft-election?submission=%C3%A9')).toBe(true);
  expect(isWellFormed('/katas/%E0%A4%A')).toBe(false);
  expect(isWellFormed('/%')).toBe(false);
});
