/** Sends the client's secret by the method that the provider has registered for it, which no metadata tells. */
import type * as oidc from 'openid-client';
import type { SignOnSettings } from '#contract/installation/sign-on-settings.ts';
import { discover, failureOf, ProviderError, type SecretMethod } from './provider.ts';

/** The method that last got tokens goes first, because a provider may limit a client's failures. */
let lastGood: SecretMethod = 'preferred';

/**
 * Makes a request of the token endpoint, and repeats it by the other method if the client is refused. A provider checks
 * the client before it uses up a code.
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
      // A provider that looks for the client in the other place may call the request invalid instead.
      const { step, code } = failureOf(error);
      if (step !== 'token' || !(refusesClient(error) || code === 'invalid_request')) throw error;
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

const refusesClient = (error: unknown): boolean => failureOf(error).problem === 'misconfigured';
