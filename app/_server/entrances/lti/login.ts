/**
 * The two requests that a platform has a browser send us: the login, and the token that answers it. Both return where
 * the browser goes next. Our cookies do not come with another site's POST, so advance.ts does the rest after a redirect.
 */
import { randomUUID } from 'node:crypto';
import { buildAuthorizationUrl } from 'openid-client';
import { z } from 'zod';
import { printable } from '#contract/text/printable.ts';
import { minuteSeconds } from '#contract/time-units.ts';
import { clientOf, idSchema } from '#domain/platform/lti.ts';
import { parseAt, PlatformProblem, type ExchangeStep } from '#domain/platform/problem.ts';
import type { Platform } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { ltiUrl } from '#server/people/platform/addresses.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import { seal, unseal } from '#server/requests/session/sealed.ts';
import { anybody } from '#server/requests/session/session.ts';
import { keepLaunch, markBrowser } from './launches.ts';
import { noticePath, refuse } from './notice.ts';
import { verifyToken } from './verify-token.ts';

const stateLifeSeconds = 10 * minuteSeconds;

const loginSchema = z.object({
  iss: idSchema,
  client_id: idSchema.optional(),
  login_hint: z.string().max(1000),
  lti_message_hint: z.string().max(3000).optional(),
  /** Ours, when a frame repeats the login in a tab. */
  frame: z.uuid().optional(),
});

const stateSchema = z.object({ platformId: z.uuid(), nonce: z.string(), frame: z.uuid().optional() });

async function readFields(step: ExchangeStep, request: Request): Promise<Record<string, string | undefined>> {
  const tooMany = await overLimit('launchByAddress', (await anybody()).address);
  if (tooMany) throw new PlatformProblem(step, tooMany.message);
  const text = request.method === 'POST' ? await request.text() : new URL(request.url).search;
  return Object.fromEntries(new URLSearchParams(text));
}

export const logIn = (request: Request): Promise<string> => askForToken(request).catch((error) => refuse(null, error));

async function askForToken(request: Request): Promise<string> {
  const login = parseAt('login', loginSchema, await readFields('login', request));
  const { iss: issuer, client_id: clientId, frame, ...hints } = login;
  const [platform, second] = await database().platform.findMany({ where: { issuer, clientId } });
  if (platform === undefined || second) {
    const sibling = await database().platform.findFirst({ where: { OR: [{ issuer }, { clientId: clientId ?? '' }] } });
    const cause = second
      ? 'Several platforms have this issuer, and the login names no client ID.'
      : `No platform with this ${sibling?.issuer === issuer ? 'client ID' : 'issuer'} is registered here.`;
    return refuse(sibling, new PlatformProblem('login', cause), printable(`(${issuer}, ${clientId})`, 600));
  }
  // Browsers keep our cookies out of another site's frame, so nothing could bind a launch there.
  if (frame === undefined && request.headers.get('sec-fetch-dest') !== 'document') {
    const again = { ...login, frame: randomUUID() };
    const query = new URLSearchParams(again).toString();
    return noticePath({ kind: 'frame', frame: again.frame, login: `${ltiUrl('login')}?${query}` });
  }
  const nonce = await markBrowser();
  return buildAuthorizationUrl(clientOf(platform), {
    ...hints,
    scope: 'openid',
    response_type: 'id_token',
    response_mode: 'form_post',
    prompt: 'none',
    redirect_uri: ltiUrl('launch'),
    state: await seal('lti state', { platformId: platform.id, nonce, frame }, stateLifeSeconds),
    nonce,
  }).href;
}

export async function receiveToken(request: Request): Promise<string> {
  let platform: Platform | null = null;
  try {
    const { state: sealed, id_token: token, error = '' } = await readFields('launch', request);
    const state = await unseal('lti state', sealed, stateSchema);
    platform = state && (await database().platform.findUnique({ where: { id: state.platformId } }));
    if (state === null || platform === null)
      throw new PlatformProblem('launch', 'Its state is missing, expired or not from this site.');
    const reason = /^[a-z_]{1,40}$/.test(error) ? error : 'no reason';
    if (token === undefined) throw new PlatformProblem('login', `The platform sent no token (${reason}).`);
    return `/api/lti/launch/${await keepLaunch(state, await verifyToken(platform, token, state.nonce))}`;
  } catch (error) {
    return refuse(platform, error);
  }
}
