/** OpenID Connect's code flow, with state, nonce and PKCE. Both halves throw what `failureOf` sorts. */
import * as oidc from 'openid-client';
import { dialectOf, type SignOnSettings } from '#contract/installation/sign-on-settings.ts';
import { type Person, personOf } from './person.ts';
import { freshParameters } from './policy.ts';
import { discover, redirectUri } from './provider.ts';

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

export interface Answer {
  person: Person;
  authTimeSeconds: number | undefined;
}

/** Exchanges the code in `search`. The provider's tokens go no further than this function. */
export async function readAnswer(settings: SignOnSettings, search: string, checks: Checks): Promise<Answer> {
  const provider = await discover(settings);
  const tokens = await oidc.authorizationCodeGrant(provider, new URL(redirectUri() + search), {
    expectedState: checks.state,
    expectedNonce: checks.nonce,
    pkceCodeVerifier: checks.verifier,
  });
  const claims = tokens.claims()!;
  // Entra and Google put all that they tell into the token.
  const mayKnowMore =
    dialectOf(settings.issuer) === 'standard' &&
    provider.serverMetadata().userinfo_endpoint !== undefined &&
    ['email', 'email_verified', 'name'].some((claim) => claims[claim] === undefined);
  const userInfo = mayKnowMore ? await oidc.fetchUserInfo(provider, tokens.access_token, claims.sub) : {};
  return { person: personOf(settings.issuer, claims, userInfo), authTimeSeconds: claims.auth_time };
}
