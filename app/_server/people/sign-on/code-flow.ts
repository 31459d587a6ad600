/**
 * OpenID Connect's code flow, with state, nonce and PKCE. Both halves throw what `failureOf` sorts. It uses
 * openid-client directly, because next-auth 4 has an older copy, and links no accounts without an adapter.
 */
import * as oidc from 'openid-client';
import { dialectOf, type SignOnSettings } from '#contract/installation/sign-on-settings.ts';
import { withSecret } from './client-secret.ts';
import { isNamed, type Person, personOf, personSchema } from './person.ts';
import { freshParameters } from './policy.ts';
import { discover, failureOf, ProviderError, redirectUri } from './provider.ts';
import { claimNames } from './refusal-log.ts';

type Checks = Record<'state' | 'nonce' | 'verifier', string>;

/** Where to send the browser, and what its answer must match. */
export async function askProvider(settings: SignOnSettings, fresh: boolean): Promise<{ url: URL; checks: Checks }> {
  const checks = { state: oidc.randomState(), nonce: oidc.randomNonce(), verifier: oidc.randomPKCECodeVerifier() };
  const url = oidc.buildAuthorizationUrl(await discover(settings), {
    redirect_uri: redirectUri(),
    scope: 'openid email profile',
    state: checks.state,
    nonce: checks.nonce,
    code_challenge: await oidc.calculatePKCECodeChallenge(checks.verifier),
    code_challenge_method: 'S256',
    ...(fresh && freshParameters(settings.issuer)),
  });
  return { url, checks };
}

export interface ProviderAnswer {
  person: Person;
  authTimeSeconds: number | undefined;
  /** For the log: the names of the claims that came, and why userinfo gave none. */
  claims: string;
}

/** Exchanges the code in `search`. The provider's tokens go no further than this function. */
export async function readAnswer(settings: SignOnSettings, search: string, checks: Checks): Promise<ProviderAnswer> {
  const { provider, tokens } = await withSecret(settings, async (provider) => ({
    provider,
    tokens: await oidc.authorizationCodeGrant(provider, new URL(redirectUri() + search), {
      expectedState: checks.state,
      expectedNonce: checks.nonce,
      pkceCodeVerifier: checks.verifier,
    }),
  }));
  const token = tokens.claims()!;
  const claims = `token (${claimNames(token)})`;
  if (!personSchema.shape.subject.safeParse(token.sub).success)
    throw new ProviderError({
      problem: 'invalid',
      detail: 'The subject must be 1 to 255 printable characters.',
      claims,
    });
  const answer = { person: personOf(settings.issuer, token), authTimeSeconds: token.auth_time, claims };
  // Entra and Google put all that they tell into the token.
  const mayKnowMore =
    dialectOf(settings.issuer) === 'standard' &&
    provider.serverMetadata().userinfo_endpoint !== undefined &&
    !(answer.person.verified && isNamed(answer.person));
  if (!mayKnowMore) return answer;
  try {
    const userInfo = await oidc.fetchUserInfo(provider, tokens.access_token, token.sub);
    const person = personOf(settings.issuer, token, userInfo);
    return { ...answer, person, claims: `${claims}; userinfo (${claimNames(userInfo)})` };
  } catch (error) {
    // The token alone identifies the person. AD FS, for one, lists this endpoint and then refuses its own token.
    return { ...answer, claims: `${claims}; userinfo failed. ${failureOf(error).detail}` };
  }
}
