/** Checks a launch's token, as section 5.1.3 of the 1EdTech Security Framework asks. */
import { createRemoteJWKSet, customFetch, errors, type JWTPayload, jwtVerify } from 'jose';
import { printable } from '#contract/text/printable.ts';
import { now } from '#domain/clock.ts';
import { askPlatform } from '#domain/platform/ask-platform.ts';
import { clockToleranceSeconds, sharesClients } from '#domain/platform/lti.ts';
import { PlatformProblem } from '#domain/platform/problem.ts';
import type { Platform } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { type Message, messageOf } from './message.ts';

type KeySet = ReturnType<typeof createRemoteJWKSet>;

/** By their addresses. Each is fetched again after ten minutes, or for a key that it lacks. */
const keySets = new Map<string, KeySet>();

const fault = (cause: string): PlatformProblem => new PlatformProblem('launch', cause);

/** Throws a `PlatformProblem` that names the check which failed. */
export async function verifyToken(platform: Platform, token: string, nonce: string): Promise<Message> {
  const { id, clientId } = platform;
  const claims = await readSigned(platform, token).catch((error: Error) => Promise.reject(problemOf(error)));
  if (claims['nonce'] !== nonce) throw fault('The token’s nonce isn’t this login’s.');
  const parties = claims['azp'] === undefined ? [claims.aud].flat() : [claims['azp']];
  if (parties.some((party) => party !== clientId)) throw fault('The token’s audience includes another tool.');
  const message = messageOf(id, claims);
  const deployments = [message.deployment];
  if (sharesClients(platform) && !platform.deployments.includes(message.deployment)) {
    const where = { id, OR: [{ deployments: { isEmpty: true } }, { deployments: { equals: deployments } }] };
    const { count } = await database().platform.updateMany({ where, data: { deployments } });
    if (count === 0) throw fault(`The deployment “${printable(message.deployment, 255)}” isn’t registered here.`);
  }
  return message;
}

async function readSigned(platform: Platform, token: string): Promise<JWTPayload> {
  const keys = keysOf(platform);
  const verify = () =>
    jwtVerify(token, keys, {
      algorithms: ['RS256'],
      issuer: platform.issuer,
      audience: platform.clientId!,
      requiredClaims: ['exp'],
      maxTokenAge: '10 minutes',
      clockTolerance: clockToleranceSeconds,
      currentDate: now(),
    });
  const { payload } = await verify().catch(async (error: unknown) => {
    // A new key may have kept the old one's id.
    if (!(error instanceof errors.JWSSignatureVerificationFailed)) throw error;
    await keys.reload();
    return verify();
  });
  return payload;
}

function keysOf(platform: Platform): KeySet {
  const { keysUrl } = platform;
  const fetchKeys = async () => Response.json((await askPlatform(platform, 'keys', keysUrl)).json ?? null);
  if (!keySets.has(keysUrl))
    keySets.set(keysUrl, createRemoteJWKSet(new URL(keysUrl), { cooldownDuration: 0, [customFetch]: fetchKeys }));
  return keySets.get(keysUrl)!;
}

const clocks = 'Compare the platform’s clock with this site’s.';

/** By the claim, or else by the code, of an error from jose. */
const causes: Record<string, string> = {
  iss: 'The token’s issuer isn’t the registered one.',
  aud: 'The token’s audience isn’t our client ID.',
  exp: `The token has expired. ${clocks}`,
  iat: `The token is too old, or from the future. ${clocks}`,
  nbf: `The token isn’t valid yet. ${clocks}`,
  ERR_JOSE_ALG_NOT_ALLOWED: 'The token isn’t signed with RS256.',
  ERR_JWKS_INVALID: 'The platform’s key set address holds no keys.',
  ERR_JWKS_NO_MATCHING_KEY: 'The platform’s key set lacks the token’s key.',
  ERR_JWKS_MULTIPLE_MATCHING_KEYS: 'The token doesn’t say which of the platform’s keys signed it.',
  ERR_JWS_SIGNATURE_VERIFICATION_FAILED: 'The token’s signature is wrong.',
};

function problemOf(error: Error & { claim?: string; code?: string; reason?: string }): PlatformProblem {
  if (error instanceof PlatformProblem) return error;
  if (error.reason === 'missing') return fault(`The token lacks “${error.claim}”.`);
  return fault(causes[error.claim ?? error.code ?? ''] ?? 'The token is malformed, or its key is unusable.');
}
