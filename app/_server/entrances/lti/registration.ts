/** LTI Dynamic Registration: a platform opens the operator's address, and we exchange our details with it. */
import { z } from 'zod';
import { askPlatform } from '#domain/platform/ask-platform.ts';
import { gradeScopes, idSchema, isOnThisMachine, membersScope, spec, urlSchema } from '#domain/platform/lti.ts';
import { parseAt, PlatformProblem } from '#domain/platform/problem.ts';
import type { Platform } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { ltiUrl } from '#server/people/platform/addresses.ts';
import { isInvited, isRegisteredTwice, registeredTwice } from '#server/people/platform/platforms.ts';
import { linkToken } from '#server/requests/request/link-token.ts';
import { publicUrl } from '#server/settings.ts';
import { noticePath, refuse } from './notice.ts';

const step = 'registration';
const tool = `${spec}/lti-tool-configuration` as const;
const spent = 'This address was already used, or has expired. Ask the operator for a new one.';

const askedSchema = z.object({
  openid_configuration: z.url({ protocol: /^https?$/ }).max(4000),
  registration_token: z
    .string()
    .regex(/^[!-~]{1,4000}$/)
    .optional(),
});

const answerSchema = z.object({
  client_id: idSchema,
  /** Canvas puts it here, and the standard below. */
  deployment_id: idSchema.nullish(),
  [tool]: z.object({ deployment_id: idSchema.nullish() }).optional(),
});

/** Returns the page that says how it went. */
export async function register(code: string, { url }: Request): Promise<string> {
  const platform = await database().platform.findUnique({ where: { code: linkToken(code) } });
  const { searchParams } = new URL(url);
  try {
    if (platform === null || !isInvited(platform)) throw new PlatformProblem(step, spent);
    if (searchParams.size === 0)
      throw new PlatformProblem(step, 'Paste this address into the platform’s form for a new tool.');
    await exchange(platform, parseAt(step, askedSchema, Object.fromEntries(searchParams)));
    return await noticePath({ kind: 'registered' });
  } catch (error) {
    return refuse(platform, error);
  }
}

/** The metadata comes from an address that the operator has named, so it may name an issuer and endpoints elsewhere. */
async function exchange(platform: Platform, asked: z.infer<typeof askedSchema>): Promise<void> {
  const { openid_configuration: source, registration_token: token } = asked;
  const endpoint = urlSchema.refine((url) => !isOnThisMachine(url) || isOnThisMachine(source));
  const metadataSchema = z.object({
    issuer: idSchema,
    authorization_endpoint: endpoint,
    token_endpoint: endpoint,
    jwks_uri: endpoint,
    registration_endpoint: endpoint,
    authorization_server: idSchema.nullish(),
  });
  const headers = { accept: 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const offer = (await askPlatform(platform, step, source, { headers })).json;
  const metadata = parseAt(step, metadataSchema, offer);
  const isCanvas = JSON.stringify(offer).includes('"product_family_code":"canvas"');
  const { json } = await askPlatform(platform, step, metadata.registration_endpoint, {
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/json' },
    body: JSON.stringify(ourDetails(isCanvas)),
  });
  const { client_id: clientId, [tool]: details, ...answer } = parseAt(step, answerSchema, json);
  const deployment = details?.deployment_id ?? answer.deployment_id;
  if (await isRegisteredTwice(platform.id, metadata.issuer, clientId)) throw new PlatformProblem(step, registeredTwice);
  const { count } = await database().platform.updateMany({
    where: { id: platform.id, clientId: null },
    data: {
      clientId,
      issuer: metadata.issuer,
      authorisationUrl: metadata.authorization_endpoint,
      tokenUrl: metadata.token_endpoint,
      keysUrl: metadata.jwks_uri,
      audience: metadata.authorization_server ?? '',
      deployments: deployment ? [deployment] : [],
    },
  });
  if (count === 0) throw new PlatformProblem(step, spent);
}

const canvasParameters = {
  sections: '$com.instructure.User.sectionNames',
  course_end: '$Canvas.course.endAt',
  term_end: '$Canvas.term.endAt',
};

/** Canvas needs a placement of its own to offer a tool for assignments. */
const canvasPlacements = ['ContentArea', 'https://canvas.instructure.com/lti/assignment_selection'];

const ourDetails = (isCanvas: boolean): object => ({
  application_type: 'web',
  client_name: 'Quorum Dojo',
  logo_uri: `${publicUrl()}/icon.svg`,
  response_types: ['id_token'],
  grant_types: ['implicit', 'client_credentials'],
  token_endpoint_auth_method: 'private_key_jwt',
  initiate_login_uri: ltiUrl('login'),
  redirect_uris: [ltiUrl('launch')],
  jwks_uri: ltiUrl('keys'),
  scope: `${gradeScopes} ${membersScope}`,
  [tool]: {
    // With the port, or Moodle refuses.
    domain: new URL(publicUrl()).host,
    target_link_uri: ltiUrl('launch'),
    description: 'Timed katas in distributed systems',
    claims: ['iss', 'sub', 'name', 'email'],
    custom_parameters: { context_id_history: '$Context.id.history', ...(isCanvas && canvasParameters) },
    messages: [
      {
        type: 'LtiDeepLinkingRequest',
        target_link_uri: ltiUrl('launch'),
        placements: isCanvas ? canvasPlacements : ['ContentArea'],
      },
    ],
  },
});
