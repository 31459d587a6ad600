/** Sends the client's secret by the method that the provider has registered for it, which no metadata tells. */
import type * as oidc from 'openid-client';
import type { SignOnSettings } from '#contract/installation/sign-on-settings.ts';
import { discover, failureOf, ProviderError, type SecretMethod } from './provider.ts';

/** The method that the provider last accepted goes first, because a provider may limit a client's failures. */
let lastGood: SecretMethod = 'preferred';

/**
 * Makes a request of the token endpoint, and repeats it by the other method if the client is refused. Most providers
 * check the client before they use up a code. With the others, the next sign-on works.
 */
export async function withSecret<Result>(
  settings: SignOnSettings,
  request: (provider: oidc.Configuration) => Promise<Result>,
): Promise<Result> {
  const methods: SecretMethod[] = [lastGood, lastGood === 'preferred' ? 'other' : 'preferred'];
  const errors: unknown[] = [];
  for (const method of methods) {
    const provider = await discover(settings, method);
    try {
      const result = await request(provider);
      lastGood = method;
      return result;
    } catch (error) {
      const { problem, step, code } = failureOf(error);
      if (problem === 'stale') lastGood = method;
      // A provider that looks for the client in the other place may call the request invalid instead.
      if (step !== 'token' || !(refusesClient(error) || code === 'invalid_request'))
        throw withRefusal(error, errors.find(refusesClient));
      errors.push(error);
    }
  }
  const refusal = errors.find(refusesClient);
  if (refusal === undefined) throw errors[0];
  const failure = failureOf(refusal);
  throw new ProviderError({
    ...failure,
    detail: `${failure.detail} It refuses this client by both client_secret_post and client_secret_basic. Check SIGN_ON_CLIENT_ID, and whether SIGN_ON_CLIENT_SECRET is wrong or has expired.`,
  });
}

/** A provider may answer a method that it lacks in any way, and that must not hide its `refusal` of a wrong secret. */
function withRefusal(error: unknown, refusal: unknown): unknown {
  const failure = failureOf(error);
  // A token with claims proves the secret right.
  if (refusal === undefined || failure.claims !== undefined) return error;
  return new ProviderError({
    ...failure,
    detail: `${failureOf(refusal).detail} If this keeps happening, check SIGN_ON_CLIENT_ID and SIGN_ON_CLIENT_SECRET. The site then sent the secret by the other method. ${failure.detail}`,
  });
}

const refusesClient = (error: unknown): boolean => failureOf(error).problem === 'misconfigured';
