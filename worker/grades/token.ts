/** Gets the token for a platform's grade services, and notes for the operator whether that works. */
import * as oidc from 'openid-client';
import { hourSeconds, minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { askPlatform } from '#domain/platform/ask-platform.ts';
import { clientOf, clockToleranceSeconds, gradeScopes } from '#domain/platform/lti.ts';
import { PlatformProblem } from '#domain/platform/problem.ts';
import { readSiteKey } from '#domain/platform/site-key.ts';
import type { Platform, PrismaClient } from '#prisma/generated/client.ts';

/** A failure is kept too, so that many courses do not each repeat it. */
const failureLastsMs = minuteMs / 2;

const held = new Map<string, { token: Promise<string>; untilMs: number }>();

const keyOf = ({ id, clientId, tokenUrl, audience }: Platform): string => [id, clientId, tokenUrl, audience].join(' ');

export const forgetToken = (platform: Platform): void => void held.delete(keyOf(platform));

export function tokenFor(database: PrismaClient, platform: Platform): Promise<string> {
  const nowMs = now().getTime();
  const known = held.get(keyOf(platform));
  if (known && nowMs < known.untilMs) return known.token;
  const token = requestToken(database, platform).then(({ access_token, expires_in = hourSeconds }) => {
    held.set(keyOf(platform), { token, untilMs: nowMs + (Math.min(expires_in, hourSeconds) * 1000) / 2 });
    return access_token;
  });
  held.set(keyOf(platform), { token, untilMs: nowMs + failureLastsMs });
  return token;
}

async function requestToken(database: PrismaClient, platform: Platform): Promise<oidc.TokenEndpointResponse> {
  const assertion = oidc.PrivateKeyJwt(await readSiteKey(database), {
    [oidc.modifyAssertion](header, claims) {
      // Moodle refuses a token from its future.
      const iat = Math.floor(now().getTime() / 1000) - clockToleranceSeconds;
      Object.assign(claims, { aud: platform.audience || platform.tokenUrl, iat, nbf: iat, exp: iat + 300 });
      header['typ'] = 'JWT';
    },
  });
  const client = clientOf(platform, assertion);
  client[oidc.customFetch] = async (url, init) =>
    Response.json((await askPlatform(platform, 'token', url, init as RequestInit)).json ?? null);
  const where = { id: platform.id };
  const answer = await oidc.clientCredentialsGrant(client, { scope: gradeScopes }).catch(async ({ cause }: Error) => {
    const problem =
      cause instanceof PlatformProblem ? cause : new PlatformProblem('token', 'The answer holds no token.');
    await database.platform.updateMany({ where, data: { tokenProblem: problem.message } });
    throw problem;
  });
  await database.platform.updateMany({ where, data: { tokenProblem: null } });
  return answer;
}
