/** A real OpenID provider on 127.0.0.1. Its sign-in page is ours, because the library's loads a font from elsewhere. */
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createHttpsServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import Provider from 'oidc-provider';

export interface Member {
  sub: string;
  name: string;
  email: string | undefined;
  email_verified: boolean;
}

export type TestProvider = Awaited<ReturnType<typeof startProvider>>;

const client = { client_id: 'dojo', client_secret: 'a secret~of the+client' };
const signInPage = `<!doctype html><html lang="en"><title>Provider</title><form>
  <label>Username <input name="user"></label><button>Next</button><button name="cancel">Cancel</button></form>`;

/** `site` is the PUBLIC_URL of its one client. Browsers take `localhost` for another site than 127.0.0.1. */
export async function startProvider(site: string, host: '127.0.0.1' | 'localhost' = '127.0.0.1', tls?: ServerOptions) {
  const server = (tls ? createHttpsServer(tls) : createServer()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const issuer = `${tls ? 'https' : 'http'}://${host}:${(server.address() as AddressInfo).port}`;
  const members = new Map<string, Member>();
  const provider = new Provider(issuer, {
    clients: [{ ...client, redirect_uris: [`${site}/sign-on/back`] }],
    claims: { email: ['email', 'email_verified'], profile: ['name'] },
    cookies: { keys: [randomUUID()] },
    jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
    features: { devInteractions: { enabled: false }, rpInitiatedLogout: { enabled: false } },
    pkce: { required: () => true },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    findAccount: (_context, sub) => ({ accountId: sub, claims: () => ({ ...members.get(sub), sub }) }),
    renderError(context, { error }) {
      context.body = error;
    },
  });
  const answer = provider.callback();
  let isDown = false;
  server.on('request', (request, response) => {
    if (isDown) request.socket.destroy();
    else if (request.url!.startsWith('/interaction/')) void interact(provider, request, response);
    else void answer(request, response);
  });
  return {
    issuer: `${issuer}/`,
    settings: {
      SIGN_ON_ISSUER: issuer,
      SIGN_ON_CLIENT_ID: client.client_id,
      SIGN_ON_CLIENT_SECRET: client.client_secret,
    },
    /** Adds a person, whose username is their `sub`. Change the result to change their claims. */
    add(over: Partial<Member> = {}): Member {
      const sub = randomUUID().slice(0, 8);
      const member = { sub, name: 'Grace Hopper', email: `grace.${sub}@example.test`, email_verified: true, ...over };
      members.set(member.sub, member);
      return member;
    },
    /** Drops every connection while `work` runs. It keeps the port, which another test could otherwise take. */
    async whileDown<Result>(work: () => Promise<Result>): Promise<Result> {
      isDown = true;
      return work().finally(() => (isDown = false));
    },
    stop: () => server.close().closeAllConnections(),
  };
}

async function interact(provider: Provider, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const fields = new URL(request.url!, provider.issuer).searchParams;
  const accountId = fields.get('user');
  if (fields.has('cancel'))
    return provider.interactionFinished(request, response, { error: 'access_denied', error_description: 'Call 555' });
  if (accountId === null) return void response.setHeader('Content-Type', 'text/html').end(signInPage);
  const grant = new provider.Grant({ accountId, clientId: client.client_id });
  grant.addOIDCScope('openid email profile');
  await provider.interactionFinished(request, response, {
    login: { accountId },
    consent: { grantId: await grant.save() },
  });
}
