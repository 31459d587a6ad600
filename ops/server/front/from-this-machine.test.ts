import type { IncomingHttpHeaders } from 'node:http';
import { describe, expect, test } from 'vitest';
import { readSettings } from '../settings.ts';
import { isFromThisMachine } from './from-this-machine.ts';

const arrival = (headers: IncomingHttpHeaders = {}, remoteAddress = '127.0.0.1', httpVersion = '1.1') => ({
  headers: { host: 'localhost:3000', ...headers },
  httpVersion,
  socket: { remoteAddress },
});

describe.each(['0', '1'])('a site with TRUST_PROXY=%s', (TRUST_PROXY) => {
  const settings = readSettings({ TRUST_PROXY });

  test.each(['127.0.0.1', '::1', '::ffff:127.0.0.1'])('a direct request from %s is local', (address) => {
    expect(isFromThisMachine(arrival({}, address), settings)).toBe(true);
  });

  test.each([
    ['another machine', arrival({}, '192.0.2.7')],
    ['a proxy that names its client', arrival({ 'x-forwarded-for': '127.0.0.1' })],
    ['a proxy that names itself', arrival({ via: '1.1 proxy' })],
    ['a proxy that passes on the host', arrival({ host: 'dojo.example.org' })],
    ['nginx without any settings', arrival({}, '127.0.0.1', '1.0')],
  ])('a request from %s is not local', (_, request) => {
    expect(isFromThisMachine(request, settings)).toBe(false);
  });
});

test.each([
  [{ PUBLIC_URL: 'https://dojo.example.org' }, false],
  [{ PUBLIC_URL: 'http://dojo.example.org:3000' }, false],
  [{ PUBLIC_URL: 'http://dojo.example.org:3000', HOST: '0.0.0.0' }, true],
  [{ PUBLIC_URL: 'https://dojo.example.org', TRUST_PROXY: '1' }, true],
])('an unmarked request is local only if the settings %o rule out a silent proxy', (env, isLocal) => {
  expect(isFromThisMachine(arrival(), readSettings(env))).toBe(isLocal);
});
