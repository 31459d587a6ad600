/** Reaches the provider, and says why that failed. */
import * as oidc from 'openid-client';
import type { SignOnSettings } from '#contract/installation/sign-on-settings.ts';
import { boundedBytes } from '../request/bounded-body.ts';
import { publicUrl } from '../settings.ts';

const timeoutSeconds = 10;
const answerBytesMax = 1024 * 1024;

export const redirectUri = (): string => `${publicUrl()}/sign-on/back`;

/** `detail` is for the operator. It never holds a token, a code or a provider's sentence. */
export interface Failure {
  problem: 'unreachable' | 'misconfigured' | 'denied' | 'stale' | 'invalid';
  detail: string;
}

class ProviderError extends Error {
  readonly failure: Failure;
  constructor(problem: Failure['problem'], detail: string) {
    super(detail);
    this.failure = { problem, detail };
  }
}

/**
 * Reads the provider's metadata anew each time. With a cached copy, we would send people to a provider that is down,
 * and their browser's error page would be the only message.
 */
export async function discover({ issuer, clientId, clientSecret }: SignOnSettings): Promise<oidc.Configuration> {
  // Providers disagree on how a secret is escaped in the header, so the body comes first.
  const authenticate: oidc.ClientAuth = (server, ...rest) => {
    const takesPost = server.token_endpoint_auth_methods_supported?.includes('client_secret_post');
    return (takesPost ? oidc.ClientSecretPost : oidc.ClientSecretBasic)(clientSecret)(server, ...rest);
  };
  const provider = await oidc
    .discovery(new URL(issuer), clientId, undefined, authenticate, {
      timeout: timeoutSeconds,
      [oidc.customFetch]: boundedFetch,
      execute: issuer.startsWith('http:') ? [oidc.allowInsecureRequests] : [],
    })
    .catch((error: unknown) => {
      if (failureOf(error).problem === 'unreachable') throw error;
      return null;
    });
  // The library skips this comparison for some of Microsoft's hosts.
  if (provider === null || URL.parse(provider.serverMetadata().issuer)?.href !== issuer)
    throw new ProviderError('misconfigured', 'No provider there calls itself exactly that. Check SIGN_ON_ISSUER.');
  return provider;
}

const boundedFetch: oidc.CustomFetch = async (url, options) => {
  const unreachable = (why: string) => new ProviderError('unreachable', `The provider isn’t answering (${why}).`);
  const lost = ({ name, cause }: Error): never => {
    throw unreachable(word((cause as { code?: string } | undefined)?.code ?? name));
  };
  const response = await fetch(url, { ...options, cache: 'no-store' } as RequestInit).catch(lost);
  const body = await boundedBytes(response, answerBytesMax).catch(lost);
  if (response.status >= 500 || response.status === 429) throw unreachable(`HTTP ${response.status}`);
  if (body === null) throw new ProviderError('invalid', 'The provider’s answer is larger than 1 MiB.');
  return new Response(Buffer.from(body), { status: response.status, headers: response.headers });
};

const word = (code: string): string => (/^[a-z_]{1,50}$/i.test(code) ? code : 'unknown');

const refusedClient: Failure = {
  problem: 'misconfigured',
  detail:
    'The provider refuses this client. Check SIGN_ON_CLIENT_ID, and whether SIGN_ON_CLIENT_SECRET is wrong or has expired.',
};

/** By the error codes of RFC 6749. */
const problemsByCode = new Map<string, Failure['problem']>([
  ['access_denied', 'denied'],
  ['invalid_grant', 'stale'],
  ['server_error', 'unreachable'],
  ['temporarily_unavailable', 'unreachable'],
]);

/** Sorts what the library throws. Never log the error itself, because its cause may hold tokens. */
export function failureOf(error: unknown): Failure {
  const inner = error instanceof Error && error.cause instanceof Error ? error.cause : error;
  if (inner instanceof ProviderError) return inner.failure;
  if (error instanceof oidc.WWWAuthenticateChallengeError) return refusedClient;
  if (error instanceof oidc.ResponseBodyError || error instanceof oidc.AuthorizationResponseError) {
    if (['invalid_client', 'unauthorized_client'].includes(error.error)) return refusedClient;
    return {
      problem: problemsByCode.get(error.error) ?? 'invalid',
      detail: `The provider answered ${word(error.error)}.`,
    };
  }
  // The library's own messages name the check that failed, and quote no value.
  const check = error instanceof oidc.ClientError ? `: ${(inner as Error).message}` : '';
  return {
    problem: 'invalid',
    detail: `The provider’s answer is invalid${inner instanceof SyntaxError ? '' : check}.`,
  };
}
