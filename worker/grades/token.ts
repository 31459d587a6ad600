/** Gets the token for a platform's services, and notes for the operator whether grades can flow. */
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

export function forgetTokens({ id }: Platform): void {
  for (const key of held.keys()) if (key.startsWith(id)) held.delete(key);
}

export function tokenFor(database: PrismaClient, platform: Platform, scope = gradeScopes): Promise<string> {
  const nowMs = now().getTime();
  const key = [platform.id, platform.clientId, platform.tokenUrl, platform.audience, scope].join(' ');
  const known = held.get(key);
  if (known && nowMs < known.untilMs) return known.token;
  const token = requestToken(database, platform, scope).then(({ access_token, expires_in = hourSeconds }) => {
    held.set(key, { token, untilMs: nowMs + (Math.min(expires_in, hourSeconds) * 1000) / 2 });
    return access_token;
  });
  held.set(key, { token, untilMs: nowMs + failureLastsMs });
  return token;
}

async function requestToken(
  database: PrismaClient,
  platform: Platform,
  scope: string,
): Promise<oidc.TokenEndpointResponse> {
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
  async function note(tokenProblem: string | null): Promise<void> {
    if (scope === gradeScopes)
      await database.platform.updateMany({ where: { id: platform.id }, data: { tokenProblem } });
  }
  const answer = await oidc.clientCredentialsGrant(client, { scope }).catch(async ({ cause }: Error) => {
    const problem =
      cause instanceof PlatformProblem ? cause : new PlatformProblem('token', 'The answer holds no token.');
    await note(problem.message);
    throw problem;
  });
  await note(null);
  return answer;
}
