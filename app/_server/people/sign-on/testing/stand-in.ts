/** A provider on 127.0.0.1 with habits that the real one of provider.ts cannot be given. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path/posix';
import { text } from 'node:stream/consumers';
import { onTestFinished, vi } from 'vitest';
import { comeBack, leave, site } from './journey.ts';

export type Reply = (response: ServerResponse) => unknown;

export interface Habits {
  /** The issuer's path, and that path as the operator typed it. */
  path?: string;
  typed?: string;
  token?: object;
  userinfo?: Reply;
  /** The client's method, and those that the metadata lists. */
  method?: 'basic' | 'post';
  listed?: string[];
  wrongClient?: Reply;
  wrongCode?: Reply;
}

export const json =
  (body: object, status = 200, headers = {}): Reply =>
  (response) =>
    response.writeHead(status, { 'content-type': 'application/json', ...headers }).end(JSON.stringify(body));

const encoded = (part: object): string => Buffer.from(JSON.stringify(part)).toString('base64url');

/** Makes it the site's provider for one test. Its only person has the subject `1`. */
export async function startStandIn(habits: Habits): Promise<void> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { path = '/id', typed = path, listed = ['basic', 'post'] } = habits;
  vi.stubEnv('SIGN_ON_ISSUER', origin + typed).stubEnv('SIGN_ON_CLIENT_SECRET', 'a-secret');
  const metadata = {
    issuer: origin + path,
    authorization_endpoint: `${origin}/authorise`,
    token_endpoint: `${origin}/token`,
    userinfo_endpoint: `${origin}/userinfo`,
    token_endpoint_auth_methods_supported: listed.map((method) => `client_secret_${method}`),
  };
  async function replyTo(request: IncomingMessage): Promise<Reply> {
    if (request.url === '/token') return exchange(request, metadata.issuer, habits);
    if (request.url === '/userinfo') return habits.userinfo ?? json({ sub: '1' });
    return request.url === join(path, '.well-known/openid-configuration') ? json(metadata) : json({}, 404);
  }
  server.on('request', (request, response) => void replyTo(request).then((reply) => reply(response)));
}

async function exchange(request: IncomingMessage, iss: string, habits: Habits): Promise<Reply> {
  const fields = new URLSearchParams(await text(request));
  const isClient =
    habits.method === 'basic'
      ? request.headers.authorization === `Basic ${btoa('dojo:a-secret')}`
      : fields.get('client_secret') === 'a-secret';
  if (!isClient) return habits.wrongClient ?? json({ error: 'invalid_client' }, 401);
  const [, nonce] = fields.get('code')!.split('nonce:');
  if (nonce === undefined) return habits.wrongCode ?? json({ error: 'invalid_grant' }, 400);
  const iat = Math.floor(Date.now() / 1000);
  const claims = { iss, aud: 'dojo', sub: '1', iat, exp: iat + 600, nonce, ...habits.token };
  // The connection vouches for a token from this endpoint (OpenID Connect Core, section 3.1.3.7).
  return json({
    access_token: 'a',
    token_type: 'Bearer',
    id_token: `${encoded({ alg: 'RS256' })}.${encoded(claims)}.AA`,
  });
}

/** Returns the address at which the sign-on ends. */
export async function signOnAtStandIn(path?: string): Promise<string> {
  const start = await leave(path);
  const asked = URL.parse(start)?.searchParams;
  return asked ? comeBack(`${site}/sign-on/back?state=${asked.get('state')}&code=nonce:${asked.get('nonce')}`) : start;
}
