/** Reaches the provider, and says why that failed. */
import * as oidc from 'openid-client';
import type { SignOnSettings } from '#contract/installation/sign-on-settings.ts';
import { printable } from '#contract/text/printable.ts';
import { boundedBytes } from '#domain/bounded-body.ts';
import { whyUnreachable } from '#domain/why-unreachable.ts';
import { publicUrl } from '#server/settings.ts';
import { claimNames, type SignOnStep } from './refusal-log.ts';

const timeoutSeconds = 10;
const answerBytesMax = 1024 * 1024;

export const redirectUri = (): string => `${publicUrl()}/sign-on/back`;

/** `detail` is for the operator. It never holds a token, a code or a provider's sentence. */
export interface Failure {
  problem: 'unreachable' | 'misconfigured' | 'denied' | 'stale' | 'invalid';
  step: SignOnStep;
  detail: string;
  /** The provider's own error code (RFC 6749), if it gave one. */
  code?: string;
  /** The names of the claims, if any came. */
  claims?: string;
}

/** If the failure names no step, `failureOf` adds the step at which the error was caught. */
export class ProviderError extends Error {
  readonly failure: Omit<Failure, 'step'> & { step?: SignOnStep };
  constructor(failure: ProviderError['failure']) {
    super(failure.detail);
    this.failure = failure;
  }
}

/** Providers disagree on how a secret is escaped in the header, so we prefer the body if they list that method. */
export type SecretMethod = 'preferred' | 'other';

const authenticate =
  (secret: string, method: SecretMethod): oidc.ClientAuth =>
  (server, client, body, headers) => {
    const listsPost = server.token_endpoint_auth_methods_supported?.includes('client_secret_post');
    if (method === 'preferred' ? listsPost : !listsPost)
      return oidc.ClientSecretPost(secret)(server, client, body, headers);
    // The library would also escape `-`, `_` and `.`, which fails at a provider that unescapes nothing.
    headers.set('authorization', `Basic ${btoa([client.client_id, secret].map(encodeURIComponent).join(':'))}`);
  };

/**
 * Reads the provider's metadata anew each time. With a cached copy, we would send people to a provider that is down,
 * and their browser's error page would be the only message.
 */
export async function discover(
  { issuer, clientId, clientSecret }: SignOnSettings,
  method: SecretMethod = 'preferred',
): Promise<oidc.Configuration> {
  const wrongIssuer = (detail: string) => new ProviderError({ problem: 'misconfigured', step: 'discovery', detail });
  // Given the whole address, the library leaves the comparison of issuers to us. Its own spares some Microsoft hosts.
  const metadata = new URL(`${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`);
  const provider = await oidc
    .discovery(metadata, clientId, undefined, authenticate(clientSecret, method), {
      timeout: timeoutSeconds,
      [oidc.customFetch]: boundedFetch,
      execute: issuer.startsWith('http:') ? [oidc.allowInsecureRequests] : [],
    })
    .catch((error: unknown) => {
      const failure = failureOf(error, 'discovery');
      if (failure.problem === 'unreachable') throw new ProviderError(failure);
      throw wrongIssuer(`${metadata.href} holds no metadata. ${failure.detail} Check SIGN_ON_ISSUER.`);
    });
  // Not even a last slash may differ: identities are stored under the setting, so a second spelling would unlink them.
  const own = provider.serverMetadata().issuer;
  if (URL.parse(own)?.href !== issuer)
    throw wrongIssuer(
      `The provider calls itself “${printable(own, 500)}”, but SIGN_ON_ISSUER is “${issuer}”. They must match exactly.`,
    );
  return provider;
}

const boundedFetch: oidc.CustomFetch = async (url, options) => {
  const lost = (error: Error): never => {
    throw new ProviderError({ problem: 'unreachable', detail: whyUnreachable('provider', error) });
  };
  const response = await fetch(url, { ...options, cache: 'no-store' } as RequestInit).catch(lost);
  const body = await boundedBytes(response, answerBytesMax).catch(lost);
  const { status } = response;
  if (status >= 500 || status === 429)
    throw new ProviderError({ problem: 'unreachable', detail: `The provider isn’t answering (HTTP ${status}).` });
  if (body === null)
    throw new ProviderError({ problem: 'invalid', detail: 'The provider’s answer is larger than 1 MiB.' });
  // The library would report a challenge instead of the error in the body.
  const headers = new Headers(response.headers);
  headers.delete('www-authenticate');
  return new Response(body.length === 0 ? null : Buffer.from(body), { status, headers });
};

const word = (code: string): string => (/^[a-z_]{1,50}$/i.test(code) ? code : 'unknown');

/** By the error codes of RFC 6749. */
const problemsByCode = new Map<string, Failure['problem']>([
  ['access_denied', 'denied'],
  ['invalid_client', 'misconfigured'],
  ['unauthorized_client', 'misconfigured'],
  ['invalid_grant', 'stale'],
  ['server_error', 'unreachable'],
  ['temporarily_unavailable', 'unreachable'],
]);

/** Sorts what the library throws. Never log the error itself, because its cause may hold tokens. */
export function failureOf(error: unknown, step: SignOnStep = 'token'): Failure {
  const inner = error instanceof Error && error.cause instanceof Error ? error.cause : error;
  if (inner instanceof ProviderError) return { step, ...inner.failure };
  if (error instanceof oidc.AuthorizationResponseError) return answered('authorisation', error.error);
  if (error instanceof oidc.ResponseBodyError) {
    const failure = answered(step, error.error);
    return error.status === 401 && failure.problem !== 'stale' ? { ...failure, problem: 'misconfigured' } : failure;
  }
  if (!(error instanceof oidc.ClientError) || inner instanceof SyntaxError)
    return { problem: 'invalid', step, detail: 'The provider’s answer is unreadable.' };
  if (error.cause instanceof Response) {
    const { status } = error.cause;
    const detail = `The provider answered HTTP ${status}${status === 200 ? ', but not in JSON' : ''}.`;
    return { problem: status === 401 ? 'misconfigured' : 'invalid', step, detail };
  }
  // The library's own messages name the check that failed, and quote no value.
  const { message, cause } = inner as Error & { cause?: { claims?: object } };
  const advice = error.code === 'OAUTH_JWT_TIMESTAMP_CHECK_FAILED' ? ' Compare its clock with this machine’s.' : '';
  const claims = cause?.claims && `token (${claimNames(cause.claims)})`;
  return { problem: 'invalid', step, detail: `The provider’s answer is invalid: ${message}.${advice}`, claims };
}

const answered = (step: SignOnStep, code: string): Failure => ({
  problem: problemsByCode.get(code) ?? 'invalid',
  step,
  detail: `The provider answered ${word(code)}.`,
  code: word(code),
});
