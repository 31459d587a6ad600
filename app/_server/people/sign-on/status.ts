/** Whether sign-on works, for the Installation page. */
import { setTimeout as wait } from 'node:timers/promises';
import * as oidc from 'openid-client';
import { dialectOf, signOnSettings, type SignOnSettings } from '#contract/installation/sign-on-settings.ts';
import { minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { withSecret } from './client-secret.ts';
import { failureOf, redirectUri } from './provider.ts';

/** `answers`: the provider's reply to the check does not tell whether it accepts the secret. */
export type SignOnStatus = { kind: 'off' | 'checking' | 'answers' | 'works' } | { kind: 'fails'; detail: string };

const keptMs = minuteMs;
const timeoutMs = 1000;

let checkedAtMs = -Infinity;
let latest: SignOnStatus = { kind: 'checking' };

/** The page refreshes itself, so this asks the provider once a minute, and does not wait long for a silent one. */
export async function signOnStatus(): Promise<SignOnStatus> {
  const settings = signOnSettings();
  if (settings === null) return { kind: 'off' };
  if (now().getTime() - checkedAtMs >= keptMs) {
    checkedAtMs = now().getTime();
    await Promise.race([check(settings).then((status) => (latest = status)), wait(timeoutMs, null, { ref: false })]);
  }
  return latest;
}

/**
 * A provider checks the client before the code, so its complaint about a made-up code shows that the secret is right.
 */
async function check(settings: SignOnSettings): Promise<SignOnStatus> {
  try {
    await withSecret(settings, (provider) =>
      // Entra may reject a malformed code first, but it gives any client a token for itself.
      dialectOf(settings.issuer) === 'entra'
        ? oidc.clientCredentialsGrant(provider, { scope: `${settings.clientId}/.default` })
        : oidc.genericGrantRequest(provider, 'authorization_code', {
            code: 'quorum-dojo-check',
            code_verifier: oidc.randomPKCECodeVerifier(),
            redirect_uri: redirectUri(),
          }),
    );
  } catch (error) {
    const { problem, detail, code } = failureOf(error);
    if (code !== undefined && (problem === 'invalid' || problem === 'denied')) return { kind: 'answers' };
    if (problem !== 'stale') return { kind: 'fails', detail };
  }
  return { kind: 'works' };
}
